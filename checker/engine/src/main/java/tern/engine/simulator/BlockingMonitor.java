package tern.engine.simulator;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Doubt;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.engine.usercode.ThrowSite;
import tern.engine.usercode.Watchdog;

/// Warns if one thread blocks in the steps of a simulation, where no task or message can end its
/// wait. It samples the thread's state from a daemon thread, which runs only while steps are taken.
///
/// A step may wait briefly, as it does for a coroutine. So a wait without a timeout counts only if
/// it outlasts the property `tern.patience`. Waits with a timeout count once they add up to a fifth
/// of that, or at once if they are for a future.
///
/// While a task is delayed, the monitor [releases][WalkDelays#release] a step that seems to block.
/// In a search, it does so before a timeout can expire, since the code may record that outside the
/// walk. A wait that goes on without such a task may be [unrelated][DelayPolicy#noteUnrelated] to
/// the delays, and so gets more time. Its timeout can then expire, so a walk that fails afterwards
/// is [abandoned][WalkDelays#abandonIfTimedWait] too.
final class BlockingMonitor {
  private static final int POLL_MILLIS = 10;

  /// The time for which a step may wait before any release. A real executor can be that late.
  private static final int BRIEF_MILLIS = 20;

  /// The time that a released step gets to wake up.
  private static final int WAKE_MILLIS = 40;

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
    long undelayedMillis = 0;
    while (true) {
      long before = steps.get();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
      boolean isSuspect = reportTimedWait();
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
      undelayedMillis = waitingMillis > 0 && !isDelayed ? undelayedMillis + POLL_MILLIS : 0;
      if (waitingMillis > 0) {
        var callers = callers();
        if (isDelayed && waitingMillis > millisUntilRelease(walk, callers)) {
          release(before, callers);
        } else if (walk.isAbandoned() ? isParked() && undelayedMillis >= WAKE_MILLIS : !isDelayed) {
          // A released step that sleeps may be polling.
          context.delayPolicy.noteUnrelated(callers);
        }
      }
      if (state == Thread.State.TIMED_WAITING && !walk.isAbandoned() && !isSuspect) {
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

  /// Reports a timed wait other than a sleep while a task is delayed, and returns whether there is
  /// one. The step cannot end meanwhile, however long this takes in a cold JVM.
  private synchronized boolean reportTimedWait() {
    var walk = running;
    if (walk == null || !walk.isInSearch || watched.getState() != Thread.State.TIMED_WAITING) {
      return false;
    }
    var stack = watched.getStackTrace();
    boolean isSuspect = (isParked() || isInObjectWait(stack)) && walk.holdsTask();
    if (isSuspect) {
      walk.timedWait = callers(stack);
    }
    return isSuspect;
  }

  /// Whether the thread waits on a future, a queue or the like, as opposed to sleeping.
  private boolean isParked() {
    return LockSupport.getBlocker(watched) != null;
  }

  private static boolean isInObjectWait(StackTraceElement[] stack) {
    return stack.length > 0 && stack[0].getClassName().equals(Object.class.getName());
  }

  private long millisUntilRelease(WalkDelays walk, List<String> callers) {
    var context = walk.context;
    long patience = Watchdog.patienceMillis();
    if (context.hasCoroutine || context.delayPolicy.isUnrelated(callers)) {
      return patience / 2;
    }
    boolean isKnownToWait = context.delayPolicy.allowed() != DelayPolicy.Level.ALL;
    boolean mayTimeOut =
        watched.getState() == Thread.State.TIMED_WAITING && isParked() && walk.isInSearch;
    return mayTimeOut || isKnownToWait ? BRIEF_MILLIS : patience / 10;
  }

  /// Releases the step with this number, unless it has ended. It cannot end meanwhile.
  private synchronized void release(long step, List<String> callers) {
    var walk = running;
    if (walk != null && steps.get() == step) {
      walk.release(callers);
    }
  }

  /// Returns the places at which the watched thread is, innermost first. They do not depend on the
  /// caller of the step.
  private List<String> callers() {
    return callers(watched.getStackTrace());
  }

  private static List<String> callers(StackTraceElement[] stack) {
    var frames =
        ThrowSite.outsideLibraries(Stream.of(stack))
            .takeWhile(it -> !it.getClassName().equals(MutableSubject.class.getName()));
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
          Warning.doubt(
                  Doubt.BLOCKING,
                  "a step blocks in %s, and no task runs and no message arrives meanwhile; if it waits for one, use a callback"
                      .formatted(callers().getFirst()))
              .lasting();
      context.warnings.noteMistake(warning);
      context.hasBlocked = true;
      System.err.println(Plain.of(warning.asNote().sentence()));
    }
  }
}
