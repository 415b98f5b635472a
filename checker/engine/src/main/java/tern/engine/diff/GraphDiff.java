package tern.engine.diff;

import java.util.List;
import tern.engine.explore.StateGraph;

/// The differences between the state graphs of two variants of a system.
///
/// States are compared with `equals`. `changes` lists the shared states whose steps differ, and, as
/// the action `Init`, those that are initial in only one graph. The states and steps beyond them
/// are only counted.
///
/// @param changes the differing steps from shared states, ordered by their distance from the
///   initial state
public record GraphDiff<S, E>(Side left, Side right, List<Change<S, E>> changes) {
  public GraphDiff {
    changes = List.copyOf(changes);
  }

  /// Compares two graphs, which must both be complete.
  public static <S, E> GraphDiff<S, E> of(StateGraph<S, E> left, StateGraph<S, E> right) {
    return new GraphComparison<>(left, right).run();
  }

  /// Whether both graphs have the same states, initial states and steps.
  public boolean equal() {
    return changes.isEmpty()
        && left.statesAlone() == 0
        && right.statesAlone() == 0
        && left.stepsAlone().isEmpty()
        && right.stepsAlone().isEmpty();
  }
}
