package tern.harness;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Measures the timed waits of one step in one place, for a [trial][WaitTrials]. It samples the
/// thread that has created it every millisecond, from the first such wait with a delayed task.
final class WaitTimer {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /// The least difference between two times that is not put down to the sampling.
  private static final long RESOLUTION_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /// The time by which a real executor can be late.
  static final long BRIEF_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Thread watched = Thread.currentThread();
  private final BlockingMonitor monitor = BlockingMonitor.ofCurrentThread();
  private final BooleanSupplier isInStep;
  private final List<String> callers;
  private final boolean runsTasks;

  /// For each wait, its duration together with those of the earlier waits, in nanoseconds.
  private final List<Long> totals = new ArrayList<>();

  /// The number by which the JVM counts the last of these waits.
  private long lastWait;

  private long lastSampled = System.nanoTime();
  private boolean wasWaiting;
  private volatile boolean isDone;

  /// Creates a timer.
  ///
  /// @param runsTasks whether the delayed tasks run as soon as the first wait has begun
  WaitTimer(BooleanSupplier isInStep, List<String> callers, boolean runsTasks) {
    this.isInStep = isInStep;
    this.callers = callers;
    this.runsTasks = runsTasks;
  }

  /// Runs a walk that includes the step, and returns its result.
  <T> T measure(Supplier<T> walk) {
    Thread.ofPlatform().daemon().name("tern-timer").start(this::poll);
    try {
      return walk.get();
    } finally {
      isDone = true;
      addInterval(/* waits= */ false);
    }
  }

  private void poll() {
    while (!isDone) {
      LockSupport.parkNanos(POLL_NANOS);
      monitor.duringStep(this::sample);
    }
  }

  private void sample(WalkDelays walk) {
    if (isDone) {
      return;
    }
    boolean waits = isInStep.getAsBoolean() && isWaiting() && monitor.callers().equals(callers);
    boolean counts = waits && (!totals.isEmpty() || walk.holdsTask());
    if (counts) {
      var info = THREADS.getThreadInfo(watched.threadId()); // null for a virtual thread
      long wait = info == null ? 0 : info.getWaitedCount();
      if (totals.isEmpty() && runsTasks) {
        walk.releaseForTrial();
      }
      if (totals.isEmpty() || wait != lastWait) {
        totals.add(totals.isEmpty() ? 0 : totals.getLast());
      }
      lastWait = wait;
    }
    addInterval(counts);
  }

  /// Adds the time since the last sample if either sample shows a wait. So a late sample makes no
  /// wait seem shorter than it was.
  private void addInterval(boolean waits) {
    long now = System.nanoTime();
    if (waits || wasWaiting) {
      totals.add(totals.removeLast() + now - lastSampled);
    }
    lastSampled = now;
    wasWaiting = waits;
  }

  private boolean isWaiting() {
    return watched.getState() == Thread.State.TIMED_WAITING;
  }

  /// Whether the waits were seen, and have together taken less than [#BRIEF_NANOS].
  boolean isBrief() {
    return !totals.isEmpty() && totals.getLast() < BRIEF_NANOS;
  }

  boolean isShorterThanAll(List<WaitTimer> others, double part) {
    return others.stream().allMatch(it -> isShorter(it, part));
  }

  /// Whether the first few waits have taken less than a part of the time that as many have taken in
  /// another walk. Later waits do not count, since a timeout may have kept that walk from them.
  private boolean isShorter(WaitTimer other, double part) {
    for (int i = 0; i < other.totals.size() && !totals.isEmpty(); i++) {
      long own = totals.get(Math.min(i, totals.size() - 1));
      long others = other.totals.get(i);
      if (own < part * others && own < others - RESOLUTION_NANOS) {
        return true;
      }
    }
    return false;
  }
}
