package tern.engine.liveness;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import tern.checker.engine.Step;
import tern.engine.explore.Cursor;
import tern.engine.explore.StateGraph;

/// Finds liveness counterexamples: fair behaviours in which an [Obligation] never ends. Such a
/// behaviour either stops in a state in which no fair step is enabled, or cycles forever among
/// states in which the obligation is in progress; see [FairComponents]. For an obligation that must
/// end for good, one such state on the cycle is enough.
final class LassoFinder<S, E> {
  private final StateGraph<S, E> graph;
  private final Cursor<S, E> cursor;
  private final FairnessConditions<E> fairness;
  private final Function<S, List<Obligation>> obligations;

  /// The properties whose obligations must end for good.
  private final Set<String> lasting;

  /// The search of each leads-to property, by the property's name.
  private final Map<String, LeadsToSearch<S, E>> leadsToSearches = new HashMap<>();

  /// For each other property, the trap that is nearest to the initial states.
  private final Map<String, Trap<S, E>> nearestTraps = new HashMap<>();

  /// For each other property, the number of failed states in which it has an obligation.
  private final Map<String, Integer> failedStates = new HashMap<>();

  /// A single state, or a fair strongly connected component, in which an obligation can stay in
  /// progress forever.
  ///
  /// @param state the single state, or the component's nearest state in which the obligation is in
  ///   progress
  /// @param cycle computes the steps from that state back to itself
  private record Trap<S, E>(Obligation obligation, int state, Supplier<List<Step<S, E>>> cycle) {}

  LassoFinder(
      StateGraph<S, E> graph,
      Cursor<S, E> cursor,
      FairnessConditions<E> fairness,
      LivenessProblem<S, E> problem) {
    this.graph = graph;
    this.cursor = cursor;
    this.fairness = fairness;
    this.obligations = problem.obligations();
    this.lasting = problem.lasting();
    for (var it : problem.responses()) {
      leadsToSearches.put(
          it.obligation().property(), new LeadsToSearch<>(it, graph, cursor, fairness));
    }
  }

  /// Records that a behaviour may stop in `state`, so that the obligations in progress there never
  /// end. Each such obligation is a counterexample, unless `hasFailed` is true: a state with a
  /// fatal failure is only counted. Call this only if no fair step is enabled in `state`, and while
  /// this object's graph cursor is at `state`.
  void addStop(int state, boolean hasFailed) {
    var counted = new HashSet<String>();
    for (var obligation : obligationsAtCursor()) {
      var leadsTo = leadsToSearches.get(obligation.property());
      if (leadsTo != null) {
        leadsTo.addStop(state, hasFailed);
      } else if (!hasFailed) {
        addTrap(new Trap<>(obligation, state, List::of));
      } else if (counted.add(obligation.property())) {
        failedStates.merge(obligation.property(), 1, Integer::sum);
      }
    }
  }

  /// Searches a strongly connected component for fair cycles on which an obligation stays in
  /// progress or recurs.
  void searchComponent(int[] members) {
    var inProgress = new LinkedHashMap<Obligation, BitSet>();
    var withAllSteps = new BitSet();
    IntConsumer readObligations =
        node -> {
          withAllSteps.set(node, !cursor.lacksSteps());
          obligationsAtCursor()
              .forEach(it -> inProgress.computeIfAbsent(it, key -> new BitSet()).set(node));
        };
    var subgraph = Subgraph.of(members, cursor, fairness, readObligations);
    inProgress.forEach((obligation, nodes) -> {
      var among = lasting.contains(obligation.property()) ? withAllSteps : nodes;
      FairComponents.find(
          subgraph,
          among,
          part -> {
            var nearest =
                Arrays.stream(part.states()).filter(it -> nodes.get(subgraph.node(it))).findFirst();
            nearest.ifPresent(state -> addCycle(obligation, part, state));
          });
    });
  }

  /// Returns the obligations in the cursor's state. A state whose steps are not all known has none,
  /// as a behaviour that stays there cannot be called fair.
  private List<Obligation> obligationsAtCursor() {
    return cursor.lacksSteps() ? List.of() : obligations.apply(cursor.state());
  }

  private void addCycle(Obligation obligation, Subgraph part, int state) {
    var leadsTo = leadsToSearches.get(obligation.property());
    if (leadsTo != null) {
      leadsTo.addCycle(part);
    } else {
      addTrap(new Trap<>(obligation, state, () -> FairCycle.of(part, state, graph, cursor)));
    }
  }

  private void addTrap(Trap<S, E> trap) {
    nearestTraps.merge(
        trap.obligation().property(),
        trap,
        (before, now) -> now.state() < before.state() ? now : before);
  }

  /// Returns the result for one liveness property.
  TerminationResult<S, E> result(String property) {
    var leadsTo = leadsToSearches.get(property);
    return leadsTo != null
        ? leadsTo.result()
        : new TerminationResult<>(
            property,
            failedStates.getOrDefault(property, 0),
            Optional.ofNullable(nearestTraps.get(property)).map(this::lasso));
  }

  private Lasso<S, E> lasso(Trap<S, E> trap) {
    var stem = graph.path(trap.state());
    return new Lasso<>(trap.obligation(), stem, trap.cycle().get(), stem.length());
  }
}
