package tern.engine.run;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tern.engine.actors.ActorNodes;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.explore.Stop;
import tern.engine.reduce.StaleReduction;
import tern.engine.run.LimitAdvice.Caller;
import tern.engine.system.StateMachines;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.usercode.OptionalWork;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Property;
import tern.harness.Symmetric;

/// Measures what has made a search too large, and finds the reductions that apply.
///
/// | if | the reduction is |
/// |---|---|
/// | equal states were kept apart | to keep them from differing |
/// | a spec's `SYMMETRY` or `VIEW` was left out | symmetry, or TLC if it evaluates the spec |
/// | a state has on average a message that its receiver would ignore | to drop stale messages |
/// | the protocol is symmetric, or a group has like actors | symmetry |
///
/// A stopped search cannot tell whether a protocol is finite, so the adviser does not guess. It
/// reads a fixed number of states, and calls handlers and properties only in those that the search
/// has expanded. Each measurement is [OptionalWork].
public final class LimitAdviser<S> {
  private static final int MAX_PARTS = 4;
  private static final int MAX_GROWN = 3;

  /// The mean number of ignored messages from which dropping them is advised.
  private static final double MANY_IGNORED = 1;

  private final CheckPlan<S, ?> check;
  private final StateGraph<S, ?> graph;

  /// The figures of the values in a sample; see [LimitAdvice].
  private record Values(
      int sampled, List<Map.Entry<String, Integer>> mostVaried, List<String> grown) {
    static final Values NONE = new Values(0, List.of(), List.of());
  }

  /// A sample of expanded states, with their mean number of ignored messages.
  private record Ignored<S>(List<S> states, double mean) {}

  LimitAdviser(CheckPlan<S, ?> check, StateGraph<S, ?> graph) {
    this.check = check;
    this.graph = graph;
  }

  public Limits limits() {
    return check.limits();
  }

  /// Implements `Result.advice` for a search without a violation.
  public Optional<LimitAdvice> advise(Caller caller, List<String> reductionsLeftOut) {
    return graph
        .stopped()
        .filter(List.of(Stop.STATES, Stop.TIME, Stop.MEMORY)::contains)
        .filter(_ -> !graph.isExcerpt())
        .map(_ -> measure(caller, reductionsLeftOut));
  }

  private LimitAdvice measure(Caller caller, List<String> reductionsLeftOut) {
    var levels = LevelSizes.of(graph);
    var values = OptionalWork.attempt(() -> measureValues(levels)).orElse(Values.NONE);
    var reductions = new ArrayList<String>();
    graph
        .keptApartBy()
        .map(it ->
            "Keep equal states from differing: they differ in %s, so Tern searches their variants."
                .formatted(it))
        .ifPresent(reductions::add);
    if (!reductionsLeftOut.isEmpty() && !graph.storesClasses()) {
      var advice =
          StateMachines.isNumbered(check.system())
              ? "Add --symmetry, which applies the %s that this search has left out."
              : "Use TLC, which applies the %s that Tern leaves out.";
      reductions.add(advice.formatted(Plain.of(String.join(" and ", reductionsLeftOut))));
    }
    Optional<Ignored<S>> ignored =
        check.system() instanceof ActorSystem && !check.dropsStale()
            ? OptionalWork.attempt(this::measureIgnored)
            : Optional.empty();
    ignored
        .filter(it -> it.mean >= MANY_IGNORED)
        .flatMap(it -> OptionalWork.attempt(() -> check.canDropStale(it.states)))
        .filter(isAccepted -> isAccepted)
        .flatMap(_ -> dropStale(caller))
        .ifPresent(reductions::add);
    if (check.canAddSymmetry()) {
      OptionalWork.attempt(() -> symmetry(caller)).flatMap(it -> it).ifPresent(reductions::add);
    }
    return new LimitAdvice(
        graph.depth(),
        levels.last(),
        values.sampled,
        values.mostVaried,
        ignored.map(Ignored::mean).orElse(0.0),
        reductions,
        values.grown);
  }

  private Values measureValues(LevelSizes levels) {
    var sample = new StateSample<>(graph, graph.size());
    var grown = sample.grownSince(new StateSample<>(graph, levels.early()));
    return new Values(
        sample.states.size(),
        sample.mostVaried().stream().limit(MAX_PARTS).toList(),
        grown.stream().limit(MAX_GROWN).toList());
  }

  private Ignored<S> measureIgnored() {
    var bounds = check.allBounds();
    var states = new StateSample<>(graph, graph.expanded()).states;
    var within = states.stream().filter(state -> bounds.stream().allMatch(it -> it.test(state)));
    return new Ignored<>(states, IgnoredMessages.meanIn(within.toList()));
  }

  private static String worded(Caller caller, String inTest, String inCommand) {
    return caller == Caller.TEST ? inTest : inCommand;
  }

  /// Returns a reduction's sentence, with the properties that it would leave unchecked. A reduction
  /// that would leave them all is not advised.
  private Optional<String> reduction(String advice, Predicate<Property<S>> decides) {
    var now = check.decidable();
    var skipped = PropertyLists.names(now.stream().filter(decides.negate()).toList());
    if (skipped.isEmpty()) {
      return Optional.of(advice + ".");
    }
    return skipped.size() == now.size()
        ? Optional.empty()
        : Optional.of(
            "%s; that leaves %s unchecked."
                .formatted(advice, Plain.of(Text.listed(skipped, "and"))));
  }

  private Optional<String> dropStale(Caller caller) {
    var option = worded(caller, "Call dropStaleMessages()", "Add --drop-stale");
    return reduction(option + ", since many messages are ignored", StaleReduction::decides);
  }

  private Optional<String> symmetry(Caller caller) {
    return symmetryAdvice(caller)
        .flatMap(advice -> reduction(advice, it -> !it.kind().isLiveness()));
  }

  private Optional<String> symmetryAdvice(Caller caller) {
    var option = worded(caller, "Call symmetry()", "Add --symmetry");
    if (check.system() instanceof Symmetric) {
      return Optional.of(option + ", which the protocol declares");
    }
    if (!(check.system() instanceof ActorSystem<?> actors)) {
      return Optional.empty();
    }
    var groups = ActorNodes.of(actors).actors().roster().groups();
    boolean isDeclared = groups.stream().anyMatch(it -> it.symmetric() && it.members().size() > 1);
    var alike =
        groups.stream()
            .filter(
                it -> it.members().size() > (isDeclared ? 1 : 2) && it.symmetric() == isDeclared)
            .filter(it -> isDeclared || startAlike(actors, it.members()))
            .map(it -> Plain.of(it.name()))
            .collect(joining(" and "));
    if (alike.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        isDeclared
            ? "%s, since the members of %s are interchangeable".formatted(option, alike)
            : "If the members of %s are interchangeable, add them with addSymmetric, and %s"
                .formatted(alike, worded(caller, "call symmetry()", "add --symmetry")));
  }

  private static boolean startAlike(ActorSystem<?> actors, List<Address> members) {
    var start = actors.nodes();
    return members.stream().map(it -> start.get(it.node()).state()).distinct().count() == 1;
  }
}
