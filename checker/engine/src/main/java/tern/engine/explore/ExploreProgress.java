package tern.engine.explore;

/// A listener for the progress of an exploration. Worker threads call it frequently, one at a time,
/// so it should return quickly.
@FunctionalInterface
public interface ExploreProgress {
  /// A listener that ignores all reports.
  ExploreProgress NONE = (states, queued, transitions, depth) -> {};

  /// Reports the current counts.
  ///
  /// @param states the number of distinct states found
  /// @param waiting the number of those states that have not been expanded yet
  /// @param transitions the number of transitions found
  /// @param depth the breadth-first level being expanded, where the initial state is level 1
  void at(int states, int waiting, long transitions, int depth);

  /// Reports a violated question, a fatal failure or an exception as soon as the search finds it.
  /// The graph does not grow during this call.
  default void found(String violation, StateGraph<?, ?> graph) {}

  /// Reports that a search without stale messages begins a round, whose counts start from zero.
  ///
  /// @param number the round's number, from 1
  default void beginRound(int number) {}

  /// Reports the state in which the protocol has thrown the exception that ends the search.
  default void failedIn(int state, StateGraph<?, ?> graph) {}

  /// Whether a violation has been found beside the search, which counts for an [EarlyStop].
  default boolean knowsViolation() {
    return false;
  }
}
