package tern.lab.cluster;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tern.support.UserError;

/// Waits for conditions, and measures the wait in ticks instead of seconds. A tick ends when a
/// second has passed, which is the period of the daemons' timers, and the cluster has then become
/// idle. A slow machine therefore makes a wait longer, but does not end it.
final class Poller {
  /// The number of ticks after which an expected event counts as blocked.
  static final int PATIENCE = 30;

  private static final int POLLS_PER_SECOND = 10;
  private static final int MAX_BUSY_SECONDS = 300;

  private final Supplier<BooleanSupplier> idleProbes;
  private final Runnable pause;

  /// Creates a poller.
  ///
  /// @param idleProbes creates a probe that says whether the cluster has become idle
  /// @param pause lets the time between two polls pass
  Poller(Supplier<BooleanSupplier> idleProbes, Runnable pause) {
    this.idleProbes = idleProbes;
    this.pause = pause;
  }

  /// Sleeps for the time between two polls.
  static void sleep() {
    long end = System.nanoTime() + Duration.ofSeconds(1).dividedBy(POLLS_PER_SECOND).toNanos();
    for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /// Returns whether a condition comes true within a number of ticks.
  ///
  /// @throws UserError if the cluster stays busy for so long that no verdict is possible
  boolean within(int ticks, BooleanSupplier condition) {
    for (int tick = 0; tick < ticks; tick++) {
      var idle = idleProbes.get();
      for (int polls = 1; ; polls++) {
        if (condition.getAsBoolean()) {
          return true;
        }
        pause.run();
        if (polls >= POLLS_PER_SECOND - 1 && idle.getAsBoolean()) {
          break;
        } else if (polls > MAX_BUSY_SECONDS * POLLS_PER_SECOND) {
          throw new UserError(
              ("the cluster has been busy for %s s without a pause, so there is no verdict: lower"
                      + " --jobs, or use a machine with less load")
                  .formatted(MAX_BUSY_SECONDS));
        }
      }
    }
    return condition.getAsBoolean();
  }

  /// Waits for a condition, or throws [PlanBlockedException].
  ///
  /// @param what a noun phrase for the awaited event
  void until(String what, BooleanSupplier condition) {
    if (!within(PATIENCE, condition)) {
      throw new PlanBlockedException("waited in vain for " + what);
    }
  }
}
