package tern.checker.engine.liveness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Cursor;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Step;

/// Finds liveness counterexamples: weakly fair behaviours in which a [Task] never ends. Such a
/// behaviour either stops in a state in which no fair step is enabled, or cycles forever.
///
/// To find cycles, this class takes the states in which the task is in progress, and examines their
/// strongly connected components. A component is fair if every fairness condition is either
/// disabled in one of its states, or has a step within it. Under weak fairness an unfair component
/// has no fair subset, so subsets are not searched.
final class LassoFinder<S, E> {
  private final StateGraph<S, E> graph;
  private final Cursor<S, E> cursor;
  private final FairSources sources;
  private final Function<S, List<Task>> tasks;
  private final Map<String, Trap<S, E>> lowest = new HashMap<>();
  private final Map<String, Integer> failed = new HashMap<>();

  /// A single state, or a fair strongly connected component, in which a task can stay in progress
  /// forever.
  ///
  /// @param state the single state, or the component's state that is nearest to the initial state
  /// @param cycle computes the steps from that state back to itself
  private record Trap<S, E>(Task task, int state, Supplier<List<Step<S, E>>> cycle) {}

  LassoFinder(
      StateGraph<S, E> graph,
      Cursor<S, E> cursor,
      FairSources sources,
      Function<S, List<Task>> tasks) {
    this.graph = graph;
    this.cursor = cursor;
    this.sources = sources;
    // A behaviour cannot be called fair if it stays in a state whose steps are not all known.
    this.tasks = state -> cursor.lacksSteps() ? List.of() : tasks.apply(state);
  }

  /// Records that a behaviour may stop in `state`, so that the tasks in progress there never end.
  /// Each such task is a counterexample, unless `hasFailed` is true: a state with a fatal failure
  /// is only counted. Call this only if no fair step is enabled in `state`, and while this object's
  /// graph cursor is at `state`.
  void stopsAtCursor(int state, boolean hasFailed) {
    var goingOn = tasks.apply(cursor.state());
    if (!hasFailed) {
      goingOn.forEach(task -> add(new Trap<>(task, state, List::of)));
      return;
    }
    goingOn.stream()
        .map(Task::property)
        .distinct()
        .forEach(property -> failed.merge(property, 1, Integer::sum));
  }

  /// Searches a strongly connected component for fair cycles on which a task stays in progress.
  void component(int[] members) {
    var subgraph = Subgraph.of(members, cursor, sources);
    subgraph
        .tasks(cursor, tasks)
        .forEach((task, nodes) -> subgraph.partsOf(nodes, part -> addIfFair(task, subgraph, part)));
  }

  private void addIfFair(Task task, Subgraph subgraph, Subgraph.Part part) {
    if (part.isFair()) {
      add(new Trap<>(task, subgraph.state(part.first()), () -> steps(subgraph, part)));
    }
  }

  private List<Step<S, E>> steps(Subgraph subgraph, Subgraph.Part part) {
    return FairCycle.of(subgraph, part).stream()
        .map(edge ->
            new Step<>(
                cursor.event(subgraph.event(edge)),
                graph.state(subgraph.state(subgraph.target(edge)))))
        .toList();
  }

  private void add(Trap<S, E> trap) {
    lowest.merge(
        trap.task().property(), trap, (before, now) -> now.state() < before.state() ? now : before);
  }

  /// Returns the result for one liveness property.
  Ends<S, E> ends(String property) {
    @Nullable Trap<S, E> trap = lowest.get(property);
    return new Ends<>(
        property,
        failed.getOrDefault(property, 0),
        Optional.ofNullable(trap)
            .map(t -> new Lasso<>(t.task(), graph.path(t.state()), t.cycle().get())));
  }
}
