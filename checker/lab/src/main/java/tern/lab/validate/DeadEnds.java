package tern.lab.validate;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The moves of one search that contradict the log. If all do, the user is shown the mismatch of
/// the move that got furthest.
final class DeadEnds {
  private @Nullable LogMismatch furthest;
  private int furthestDepth;

  /// Makes a move. Adds its result to `results`, unless a run there is like it and has no more
  /// departures. A move that throws a [LogMismatch] is a dead end instead.
  ///
  /// @param depth the number of logged events that the run has followed before the move
  void attempt(int depth, Supplier<CandidateRun> move, List<CandidateRun> results) {
    try {
      var run = move.get();
      if (results.stream().noneMatch(it -> it.cost() <= run.cost() && it.isLike(run))) {
        results.add(run);
      }
    } catch (LogMismatch e) {
      if (furthest == null || depth > furthestDepth) {
        furthest = e;
        furthestDepth = depth;
      }
    }
  }

  Optional<LogMismatch> furthest() {
    return Optional.ofNullable(furthest);
  }
}
