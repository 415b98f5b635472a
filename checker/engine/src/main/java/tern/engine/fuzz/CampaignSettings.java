package tern.engine.fuzz;

import java.io.Serializable;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import tern.checker.engine.Strategy;
import tern.engine.explore.Limits;

/// The settings of a fuzzing campaign. Equal settings give the same random walks. `time` does not
/// affect the walks; it can only end the run early.
///
/// @param events the total number of steps to take, over all threads
/// @param steps the maximum length of a walk
public record CampaignSettings(
    long seed, long events, Duration time, int threads, int steps, Strategy strategy)
    implements Serializable {
  /// The default maximum length of a walk.
  public static final int DEFAULT_STEPS = 400;

  public static final int MAX_THREADS = 256;

  public CampaignSettings {
    if (events < 1 || steps < 1) {
      throw new IllegalArgumentException(
          (events < 1 ? "events" : "steps") + " must be at least 1: " + Math.min(events, steps));
    }
    if (threads < 1 || threads > MAX_THREADS) {
      throw new IllegalArgumentException(
          "threads must be from 1 to " + MAX_THREADS + ": " + threads);
    }
    if (!time.isPositive()) {
      throw new IllegalArgumentException("time must be more than 0");
    }
  }

  /// Returns settings with one thread and no time limit.
  public static CampaignSettings of(long seed, long events, Strategy strategy) {
    return new CampaignSettings(seed, events, Limits.NONE.time(), 1, DEFAULT_STEPS, strategy);
  }

  /// Returns a random seed that no other machine is likely to draw. It has 48 bits, so that a JSON
  /// number holds it exactly.
  public static long drawSeed() {
    return new SecureRandom().nextLong(1L << 48);
  }

  /// Returns one thread's part of a number of events that are divided as evenly as possible.
  long shareOf(long total, int thread) {
    return total / threads + (thread < total % threads ? 1 : 0);
  }

  /// Starts a timer, and returns a test for whether the time limit has passed.
  public BooleanSupplier clock() {
    return clock(time);
  }

  /// Starts a timer, and returns a test for whether `limit` has passed.
  static BooleanSupplier clock(Duration limit) {
    long begin = System.nanoTime();
    return () -> Duration.ofNanos(System.nanoTime() - begin).compareTo(limit) >= 0;
  }
}
