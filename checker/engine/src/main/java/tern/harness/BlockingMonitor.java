package tern.harness;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Warning;
import tern.checker.engine.usercode.ThrowSite;
import tern.checker.engine.usercode.Watchdog;

/// Warns if one thread blocks in the steps of a simulation, where no task or message can end its
/// wait. It samples the thread's state from a daemon thread, which runs only while steps are taken.
///
/// A step may wait briefly, as it does for a coroutine. So a wait without a timeout counts only if
/// it outlasts the property `tern.patience`. Waits with a timeout count once they add up to a fifth
/// of that, or at once if they are for a future.
///
/// While a task is delayed, the monitor first tries to [release][WalkDelays#release] the step. A
/// wait that goes on without such a task is [unrelated][DelayPolicy#noteUnrelated] to the delays.
final class BlockingMonitor {
  private static final int POLL_MILLIS = 20;

  /// The number of innermost methods by which two waits are told apart.
  private static final int CALLERS = 4;

  private static final ThreadLocal<BlockingMonitor> OF_THREAD =
      ThreadLocal.withInitial(BlockingMonitor::new);

  private final Thread watched = Thread.currentThread();
  private final AtomicBoolean isPolling = new AtomicBoolean();
  private final AtomicLong steps = new AtomicLong();

  /// The walk whose step is running, or null between steps.
  private volatile @Nullable WalkDelays running;

  /// Notes that the current thread begins a step, and returns its monitor.
  static BlockingMonitor beginStep(WalkDelays walk) {
    var monitor = OF_THREAD.get();
    monitor.steps.incrementAndGet();
    monitor.running = walk;
    if (!monitor.isPolling.getAndSet(true)) {
      Thread.ofPlatform()
          .daemon()
          .inheritInheritableThreadLocals(false)
          .name("tern-monitor")
          .start(monitor::run);
    }
    return monitor;
  }

  synchronized void endStep() {
    var ended = running;
    running = null;
    if (ended != null) {
      ended.endStep();
    }
  }

  private void run() {
    do {
      pollUntilIdle();
      isPolling.set(false);
    } while (running != null && !isPolling.getAndSet(true)); // a step may have begun meanwhile
  }

  private void pollUntilIdle() {
    long patience = Watchdog.patienceMillis();
    long waitingMillis = 0;
    boolean wasDelayed = false;
    while (true) {
      long before = steps.get();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
      var walk = running;
      var state = watched.getState();
      boolean isSameStep = steps.get() == before;
      boolean waits = state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
      waitingMillis = isSameStep && waits ? waitingMillis + POLL_MILLIS : 0;
      if (walk == null) {
        if (isSameStep) {
          return;
        }
        continue;
      }
      var context = walk.context;
      boolean isDelayed = waits && walk.holdsTask();
      if (waitingMillis > 0) {
        var callers = callers();
        boolean isParked = LockSupport.getBlocker(watched) != null;
        boolean mayTimeOut = state == Thread.State.TIMED_WAITING && isParked && !walk.isReplay;
        if (isDelayed && waitingMillis > millisUntilRelease(context, callers, mayTimeOut)) {
          release(before, callers);
        } else if (!isDelayed && !wasDelayed && (isParked || !walk.isAbandoned())) {
          // A released step gets a whole sample to wake up, and one that sleeps may be polling.
          context.delayPolicy.noteUnrelated(callers);
        }
      }
      wasDelayed = isDelayed;
      if (state == Thread.State.TIMED_WAITING && !walk.isAbandoned()) {
        boolean counts = isSameStep || !context.hasCoroutine;
        long total = context.timedWaitMillis.addAndGet(counts ? POLL_MILLIS : 0);
        if ((awaitsFuture() && !isDelayed) || total > patience / 5) {
          warn(context);
        }
      } else if (waitingMillis > patience) {
        warn(context);
      }
    }
  }

  private static long millisUntilRelease(
      SimulationContext context, List<String> callers, boolean mayTimeOut) {
    long patience = Watchdog.patienceMillis();
    if (context.hasCoroutine || context.delayPolicy.isUnrelated(callers)) {
      return patience / 2;
    }
    boolean isKnownToWait = context.delayPolicy.allowed() != DelayPolicy.Level.ALL;
    return mayTimeOut || isKnownToWait ? 0 : patience / 10;
  }

  /// Releases the step with this number, unless it has ended.
  private synchronized void release(long step, List<String> callers) {
    var walk = running;
    if (walk != null && steps.get() == step) {
      walk.release(callers);
    }
  }

  /// Returns the places at which the watched thread is, innermost first.
  private List<String> callers() {
    var frames = ThrowSite.outsideLibraries(Stream.of(watched.getStackTrace()));
    var places = frames.limit(CALLERS).map(String::valueOf).toList();
    return places.isEmpty() ? List.of("the code") : places;
  }

  private boolean awaitsFuture() {
    return LockSupport.getBlocker(watched) instanceof Future;
  }

  /// Prints the warning at once, since the step may never return.
  private void warn(SimulationContext context) {
    if (!context.hasBlocked) {
      var warning =
          Warning.lasting(
              "a step blocks in %s, and no task runs and no message arrives meanwhile; if it waits for one, use a callback"
                  .formatted(callers().getFirst()));
      context.warnings.noteMistake(warning);
      context.hasBlocked = true;
      System.err.println(Plain.of(warning.sentence()));
    }
  }
}
