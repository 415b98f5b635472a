package tern.checker.mutants;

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
import tern.checker.engine.ExplorationException;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.liveness.Answer;
import tern.checker.engine.liveness.Ends;
import tern.checker.engine.liveness.Liveness;
import tern.checker.engine.liveness.Rest;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.Member;
import tern.checker.liveness.Migrations;
import tern.checker.model.Manifest;
import tern.checker.model.ModelFile;
import tern.checker.mutants.Outcome.Result;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Judges mutants on one model of the repaired protocol.
final class Trial {
  /// A mutant's graph may be infinite: it is explored up to this multiple of the original's size.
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

  /// What is known of a mutant after this model, given what was known before.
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
      // The exception takes the graph with it, and any violation that came earlier.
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

  /// The safety property that fails first, with the name of the assertion if it is one.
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

  /// The liveness properties that do not hold.
  private List<String> hangs(StateGraph<Cluster, Event> graph) {
    var liveness =
        Liveness.check(graph, Migrations.demands(model, Set.of()), _ -> true).orElseThrow();
    return Stream.concat(
            Stream.of(Rest.PROPERTY).filter(_ -> liveness.rest().answer() != Answer.HOLDS),
            liveness.ends().stream().filter(it -> it.answer() != Answer.HOLDS).map(Ends::property))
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

  /// The explorer is deterministic, so equal graphs number their states alike.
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
