package tern.checker.engine.fuzz;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import tern.checker.engine.Limits;
import tern.checker.engine.Strategy;

/// The settings of a campaign. All but `time` decide its walks; `time` only cuts them off.
///
/// @param events how many steps to take, in all threads together
/// @param steps the length of the longest walk
public record Plan(
    long seed, long events, Duration time, int threads, int steps, Strategy strategy) {
  /// The default for `steps`.
  public static final int STEPS = 400;

  public static final int MOST_THREADS = 256;

  public Plan {
    if (events < 1 || steps < 1) {
      throw new IllegalArgumentException(
          (events < 1 ? "events" : "steps") + " must be at least 1: " + Math.min(events, steps));
    }
    if (threads < 1 || threads > MOST_THREADS) {
      throw new IllegalArgumentException(
          "threads must be from 1 to " + MOST_THREADS + ": " + threads);
    }
    if (!time.isPositive()) {
      throw new IllegalArgumentException("time must be more than 0");
    }
  }

  /// One thread, and no limit of time.
  public static Plan of(long seed, long events, Strategy strategy) {
    return new Plan(seed, events, Limits.NONE.time(), 1, STEPS, strategy);
  }

  /// A seed that no other machine is likely to draw, and that JSON keeps exactly.
  public static long drawSeed() {
    return new SecureRandom().nextLong(1L << 48);
  }

  /// Tells whether the time is over, counted from now.
  public BooleanSupplier clock() {
    long begin = System.nanoTime();
    return () -> Duration.ofNanos(System.nanoTime() - begin).compareTo(time) >= 0;
  }
}
