package tern.checker.conform;

import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.value.Value;

/// The first mismatch of a [Conformance], with the details that a report on a user's class needs.
///
/// @param start the initial state from which the mismatch is reached; null if there is only one
///   initial state, or if the mismatch is in the initial states
/// @param approach the Java side's path to the state of the mismatch; null if it is unknown
/// @param refused the Java side's step that the mismatch names first, if the spec lacks it
record Finding<S, E>(
    Mismatch mismatch,
    @Nullable Value start,
    @Nullable Path<S, E> approach,
    Unmatched unmatched,
    @Nullable Step<S, E> refused) {

  Finding(
      Mismatch mismatch,
      @Nullable Value start,
      @Nullable Path<S, E> approach,
      Unmatched unmatched) {
    this(mismatch, start, approach, unmatched, /* refused= */ null);
  }

  /// Returns the finding for a mismatch in the initial states, to which no path leads.
  static <S, E> Finding<S, E> inInitialStates(Mismatch mismatch, Unmatched unmatched) {
    return new Finding<>(mismatch, /* start= */ null, /* approach= */ null, unmatched);
  }
}
