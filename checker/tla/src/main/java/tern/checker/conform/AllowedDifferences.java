package tern.checker.conform;

import java.util.List;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// The differences from the spec that a [Conformance] accepts of a user's class. The defaults
/// accept none.
interface AllowedDifferences {
  AllowedDifferences NONE = new AllowedDifferences() {};

  /// Whether steps must agree in their actions. Otherwise only their successors count, and a step
  /// that changes nothing is left out.
  default boolean comparesNames() {
    return true;
  }

  /// Whether the class's state with this number is outside the class's own bound.
  default boolean isOutside(int state) {
    return false;
  }

  /// Returns the spec's initial states regardless of its constraints; empty if it has none.
  default List<Value> unconstrainedStarts() {
    return List.of();
  }

  /// Returns the spec's steps from the state that is being compared, regardless of its constraints;
  /// empty if it has none.
  default List<TraceStep> unconstrainedSteps() {
    return List.of();
  }
}
