package tern.tools.mutants;

import io.vavr.collection.TreeSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.ModelFile;
import tern.ceph.verify.liveness.LivenessProperties;
import tern.checker.engine.NodeSystem;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.Member;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.liveness.Liveness;
import tern.engine.liveness.LivenessAnswer;
import tern.engine.liveness.QuiescenceResult;
import tern.engine.liveness.TerminationResult;
import tern.engine.system.ExplorationException;
import tern.engine.system.Question;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tools.mutants.Outcome.Result;

/// Checks kernel mutants on one model, with all repairs enabled.
final class Trial {
  /// The limit on a mutant's state graph, which may be infinite, as a multiple of the original
  /// graph's size.
  private static final int GROWTH = 10;

  private final Manifest.Entry entry;
  private final Model model;
  private final Steps steps;
  private final StateGraph<Cluster, Event> original;
  private final List<String> knownHangs;

  Trial(Manifest.Entry entry) {
    this.entry = entry;
    var file = ModelFile.find(Campaign.MODELS, entry.name());
    model = file.model(file.config()).repairedBy(TreeSet.of(Repair.values()));
    steps = new Steps(model);
    original = explore(steps.recording(), Limits.NONE.states(), ExploreProgress.NONE);
    var pinned = Campaign.pinned(entry);
    if (original.size() != pinned.distinct()
        || original.transitions() != pinned.transitions()
        || violation(original).isPresent()
        || lostGoal(original).isPresent()) {
      throw new IllegalStateException(entry.name() + " fails without a mutant");
    }
    knownHangs = hangs(original);
  }

  /// Checks a mutant on this model, and returns the outcome combined with `before`, its outcome on
  /// the earlier models.
  Outcome judge(int mutant, Outcome before) {
    if (before.isCaught() || !steps.reach(mutant)) {
      return before;
    }
    return before.or(
        steps.differ(mutant) ? judge(steps.mutated(mutant)) : outcome(Result.UNCHANGED, ""));
  }

  private Outcome judge(NodeSystem<Cluster, Member, Input, Event> system) {
    var found = new AtomicInteger();
    try {
      return judge(
          explore(system, GROWTH * original.size(), (states, _, _, _) -> found.set(states)));
    } catch (ExplorationException e) {
      // The exception discards the graph and any earlier violation, so explore again up to just
      // before the exception.
      var thrown = outcome(Result.THROWS, rootCause(e).getClass().getSimpleName());
      return found.get() > 1
          ? thrown.or(judge(explore(system, found.get() - 1, ExploreProgress.NONE)))
          : thrown;
    }
  }

  private Outcome judge(StateGraph<Cluster, Event> graph) {
    var violation = violation(graph);
    if (violation.isPresent()) {
      return outcome(Result.CAUGHT, violation.get());
    }
    if (!graph.complete()) {
      return outcome(Result.GROWS, "");
    }
    if (isOriginal(graph)) {
      return outcome(Result.UNCHANGED, "");
    }
    return hangs(graph).stream()
        .filter(property -> !knownHangs.contains(property))
        .findFirst()
        .map(property -> outcome(Result.CAUGHT, property))
        .or(() -> lostGoal(graph).map(goal -> outcome(Result.GOAL, goal)))
        .orElse(outcome(Result.SILENT, ""));
  }

  private StateGraph<Cluster, Event> explore(
      NodeSystem<Cluster, Member, Input, Event> system, int states, ExploreProgress progress) {
    return new Explorer(1)
        .explore(
            system, ClusterQuestions.all(model), new Limits(states, Limits.NONE.time()), progress);
  }

  /// Returns the safety property that is violated first, followed by the assertion's name for an
  /// assertion failure.
  private static Optional<String> violation(StateGraph<Cluster, Event> graph) {
    return graph.verdicts().stream()
        .filter(it -> it.kind() != Question.Kind.REACH && it.witness().isPresent())
        .min(Comparator.comparingInt(it -> it.witness().getAsInt()))
        .map(it ->
            it.name().equals("NoAssertionInv")
                ? it.name()
                    + " "
                    + Collections.min(graph.failures().entrySet(), Map.Entry.comparingByValue())
                        .getKey()
                : it.name());
  }

  /// Returns the liveness properties that do not hold in this graph.
  private List<String> hangs(StateGraph<Cluster, Event> graph) {
    var liveness =
        Liveness.check(graph, LivenessProperties.demands(model, Set.of()), _ -> true).orElseThrow();
    return Stream.concat(
            Stream.of(QuiescenceResult.PROPERTY)
                .filter(_ -> liveness.rest().answer() != LivenessAnswer.HOLDS),
            liveness.ends().stream()
                .filter(it -> it.answer() != LivenessAnswer.HOLDS)
                .map(TerminationResult::property))
        .toList();
  }

  private Optional<String> lostGoal(StateGraph<Cluster, Event> graph) {
    var actions = graph.actionCounts();
    var verdicts = graph.verdicts();
    return entry.reaches().stream()
        .filter(goal -> actions.getOrDefault(goal, 0L) == 0)
        .filter(goal -> verdicts.stream().noneMatch(it -> it.name().equals(goal) && it.holds()))
        .findFirst();
  }

  /// Whether this graph equals the unmutated one. The explorer is deterministic, so equal graphs
  /// number their states identically.
  private boolean isOriginal(StateGraph<Cluster, Event> graph) {
    return graph.size() == original.size()
        && graph.transitions() == original.transitions()
        && IntStream.range(0, graph.size())
            .allMatch(n ->
                graph.state(n).equals(original.state(n))
                    && edges(graph, n).equals(edges(original, n)));
  }

  private static Set<Map.Entry<Event, Integer>> edges(StateGraph<Cluster, Event> graph, int state) {
    var edges = new HashSet<Map.Entry<Event, Integer>>();
    graph.forEachStep(state, (event, next) -> edges.add(Map.entry(event, next)));
    return edges;
  }

  private static Throwable rootCause(Throwable e) {
    var cause = e.getCause();
    return cause == null ? e : rootCause(cause);
  }

  private Outcome outcome(Result result, String detail) {
    return new Outcome(result, entry.name(), detail);
  }
}
