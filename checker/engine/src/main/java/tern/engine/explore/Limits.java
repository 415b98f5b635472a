package tern.engine.explore;

import java.time.Duration;
import tern.engine.store.PairTable;
import tern.engine.usercode.Watchdog;

/// The limits at which an exploration stops, even if it is incomplete.
///
/// @param states the exploration stops once it has found more distinct states than this
/// @param time the maximum duration
/// @param heap the maximum heap usage in bytes; the exploration also stops before the JVM's heap is
///   full. With [#WHOLE_HEAP], a full heap throws an [OutOfMemoryError] instead, so that a caller
///   who set no limit cannot mistake a partial result for a complete one.
public record Limits(int states, Duration time, long heap) {
  /// The `heap` value that sets no memory limit, so that a full heap throws an [OutOfMemoryError].
  public static final long WHOLE_HEAP = Long.MAX_VALUE;

  /// The state limit that applies if `states` is higher, because state numbers are ints.
  public static final int MAX_STATES = PairTable.MAX_PAIRS;

  /// No limits but [#MAX_STATES] and a year.
  public static final Limits NONE = new Limits(Integer.MAX_VALUE, Watchdog.NO_LIMIT);

  public Limits {
    if (states < 1) {
      throw new IllegalArgumentException("the state limit must be at least 1: " + states);
    }
  }

  /// Creates limits on states and time, with [#WHOLE_HEAP] as the memory limit.
  public Limits(int states, Duration time) {
    this(states, time, WHOLE_HEAP);
  }
}
