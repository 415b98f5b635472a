package tern.lab.servers;

import java.util.BitSet;
import java.util.function.LongSupplier;
import tern.runtime.Clock;

/// The timeout of a run, which tells a stuck cluster from a slow or suspended machine.
///
/// It counts ticks, and does not make up for missed ones, so a suspension does not count. A tick is
/// *slow* if the machine showed a sign of overload in it. A wait ends as stuck after the limit of
/// other ticks, and as too slow after twice as many slow ticks.
final class StallTimeout {
  /// The number of ticks after which a reply is late.
  private static final int MAX_REPLY_TICKS = 10;

  private final int limit;
  private final LongSupplier millis;
  private final BitSet slow = new BitSet();
  private String lastSignOfOverload = "";
  private long nextTick;
  private int now;

  /// Creates a timeout.
  ///
  /// @param limit the number of ticks that a wait may last on a machine that is fast enough
  /// @param millis the clock
  StallTimeout(int limit, LongSupplier millis) {
    this.limit = limit;
    this.millis = millis;
    nextTick = millis.getAsLong() + Clock.TICK;
  }

  /// Returns the number of ticks so far.
  int now() {
    return now;
  }

  /// Notes that a process has not finished starting.
  void starting(String name) {
    markSlow(now, name + " is slow to start");
  }

  /// Notes the reply to a request that was sent at the tick `asked`.
  void replied(String name, int asked) {
    if (now - asked > MAX_REPLY_TICKS) {
      markSlow(asked, name + " takes seconds to reply");
    }
  }

  /// Notes that the monitor has given up a live rank. Recovery starts afresh, so none of the time
  /// before shows that the cluster is stuck.
  void givenUp(String name) {
    markSlow(0, "the monitor has given up " + name + ", although it was running");
  }

  private void markSlow(int since, String why) {
    slow.set(since, now + 1);
    lastSignOfOverload = why;
  }

  /// Advances the count, and ends the wait for `what` that began at the tick `start` if it has
  /// lasted too long.
  ///
  /// @throws RunFailure if the cluster is stuck
  /// @throws TooSlow if the machine is too slow to tell
  void check(int start, String what) {
    if (millis.getAsLong() >= nextTick) {
      nextTick = millis.getAsLong() + Clock.TICK;
      now++;
    }
    int slowTicks = now - start > limit ? slow.get(start, now).cardinality() : 0;
    if (now - start - slowTicks > limit) {
      throw new RunFailure("stuck: waited %s s for %s".formatted(limit * Clock.TICK / 1000, what));
    }
    if (slowTicks > 2 * limit) {
      throw new TooSlow(
          "this machine is too slow: %s; try again with less load or a smaller cluster"
              .formatted(lastSignOfOverload));
    }
  }

  /// The end of a run that says nothing about the cluster, because the machine is overloaded.
  static final class TooSlow extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooSlow(String message) {
      super(message);
    }
  }
}
