package tern.engine.run;

import tern.harness.Violation;

/// Follows a `Check.run`. Any thread may call it, one at a time.
public interface CheckListener<S, E> {
  /// Receives the counts so far, as in `ExploreProgress.at`.
  void at(int states, int waiting, long transitions, int depth);

  /// Learns that a search without stale messages begins a round, whose counts start from zero.
  default void beginRound(int number) {}

  /// Receives each violation as soon as it is known, and before any optional work. A later round
  /// may find a trace of another length for the same property, which is then passed on too.
  default void found(Violation<S, E> violation) {}

  /// Whether a violation has been found beside the search, which counts for `Check.untilFirst`.
  default boolean knowsViolation() {
    return false;
  }
}
