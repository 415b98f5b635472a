package tern.tla.child.export;

import java.util.Set;
import tern.tla.child.actions.Branch;

/// As much of a [Branch] as decides which of its further calls names the step.
///
/// @param isGrouped whether a group names the step, unless an action follows
/// @param isSettled whether the further calls are helpers
/// @param isInRelation whether the last call is that of a next-state relation
record Way(boolean isGrouped, boolean isSettled, boolean isInRelation) {
  static final Set<Way> START =
      Set.of(new Way(/* isGrouped= */ false, /* isSettled= */ false, /* isInRelation= */ false));

  /// Returns this way after it has entered a conjunction, or returned from an operator.
  Way settled() {
    return new Way(isGrouped, isSettled || !isInRelation, isInRelation);
  }

  Way calling(String operator) {
    return new Way(isGrouped, isSettled, operator.endsWith("Next"));
  }

  Way grouped(boolean isInGroup) {
    return new Way(isGrouped || isInGroup, isSettled, isInRelation);
  }
}
