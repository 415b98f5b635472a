package tern.checker.engine.liveness;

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
import tern.checker.engine.Cursor;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Step;

/// Finds liveness counterexamples: fair behaviours in which an [Obligation] never ends. Such a
/// behaviour either stops in a state in which no fair step is enabled, or cycles forever among
/// states in which the task is in progress; see [FairComponents]. For a task that must end for
/// good, one such state on the cycle is enough.
final class LassoFinder<S, E> {
  private final StateGraph<S, E> graph;
  private final Cursor<S, E> cursor;
  private final FairnessConditions<E> fairness;
  private final Function<S, List<Obligation>> tasks;

  /// The properties whose tasks must end for good.
  private final Set<String> lasting;

  // By property: its search if it is a leads-to property, or else its trap nearest to the initial
  // states and the number of failed states in which it has a task.
  private final Map<String, LeadsToSearch<S, E>> responses = new HashMap<>();
  private final Map<String, Trap<S, E>> nearestTraps = new HashMap<>();
  private final Map<String, Integer> failedStates = new HashMap<>();

  /// A single state, or a fair strongly connected component, in which a task can stay in progress
  /// forever.
  ///
  /// @param state the single state, or the component's nearest state in which the task is in
  ///   progress
  /// @param cycle computes the steps from that state back to itself
  private record Trap<S, E>(Obligation task, int state, Supplier<List<Step<S, E>>> cycle) {}

  LassoFinder(
      StateGraph<S, E> graph,
      Cursor<S, E> cursor,
      FairnessConditions<E> fairness,
      LivenessProblem<S, E> problem) {
    this.graph = graph;
    this.cursor = cursor;
    this.fairness = fairness;
    this.tasks = problem.tasks();
    this.lasting = problem.lasting();
    for (var it : problem.responses()) {
      responses.put(it.task().property(), new LeadsToSearch<>(it, graph, cursor, fairness));
    }
  }

  /// Records that a behaviour may stop in `state`, so that the tasks in progress there never end.
  /// Each such task is a counterexample, unless `hasFailed` is true: a state with a fatal failure
  /// is only counted. Call this only if no fair step is enabled in `state`, and while this object's
  /// graph cursor is at `state`.
  void stopsAtCursor(int state, boolean hasFailed) {
    var counted = new HashSet<String>();
    for (var task : tasks()) {
      var response = responses.get(task.property());
      if (response != null) {
        response.addStop(state, hasFailed);
      } else if (!hasFailed) {
        addTrap(new Trap<>(task, state, List::of));
      } else if (counted.add(task.property())) {
        failedStates.merge(task.property(), 1, Integer::sum);
      }
    }
  }

  /// Searches a strongly connected component for fair cycles on which a task stays in progress or
  /// recurs.
  void component(int[] members) {
    var inProgress = new LinkedHashMap<Obligation, BitSet>();
    var withAllSteps = new BitSet();
    IntConsumer readTasks =
        node -> {
          withAllSteps.set(node, !cursor.lacksSteps());
          tasks().forEach(it -> inProgress.computeIfAbsent(it, key -> new BitSet()).set(node));
        };
    var subgraph = Subgraph.of(members, cursor, fairness, readTasks);
    inProgress.forEach((task, nodes) -> {
      var among = lasting.contains(task.property()) ? withAllSteps : nodes;
      FairComponents.find(
          subgraph,
          among,
          part -> {
            var nearest =
                Arrays.stream(part.states()).filter(it -> nodes.get(subgraph.node(it))).findFirst();
            nearest.ifPresent(state -> addCycle(task, part, state));
          });
    });
  }

  /// Returns the tasks in the cursor's state. A state whose steps are not all known has none, as a
  /// behaviour that stays there cannot be called fair.
  private List<Obligation> tasks() {
    return cursor.lacksSteps() ? List.of() : tasks.apply(cursor.state());
  }

  private void addCycle(Obligation task, Subgraph part, int state) {
    var response = responses.get(task.property());
    if (response != null) {
      response.addCycle(part);
    } else {
      addTrap(new Trap<>(task, state, () -> FairCycle.of(part, state, graph, cursor)));
    }
  }

  private void addTrap(Trap<S, E> trap) {
    nearestTraps.merge(
        trap.task().property(), trap, (before, now) -> now.state() < before.state() ? now : before);
  }

  /// Returns the result for one liveness property.
  TerminationResult<S, E> result(String property) {
    var response = responses.get(property);
    return response != null
        ? response.result()
        : new TerminationResult<>(
            property,
            failedStates.getOrDefault(property, 0),
            Optional.ofNullable(nearestTraps.get(property)).map(this::lasso));
  }

  private Lasso<S, E> lasso(Trap<S, E> trap) {
    var stem = graph.path(trap.state());
    return new Lasso<>(trap.task(), stem, trap.cycle().get(), stem.length());
  }
}
