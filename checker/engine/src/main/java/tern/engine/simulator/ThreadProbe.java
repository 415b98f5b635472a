package tern.engine.simulator;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import tern.engine.text.Doubt;
import tern.engine.text.Warning;

/// Replays a walk to find the uses of threads that a single step does not show: the JDK's shared
/// timer, and a virtual thread that is no coroutine.
public final class ThreadProbe {
  private static final String TIMER_THREAD = "ForkJoinPool.commonPool-delayScheduler";

  /// The number of places in a walk, about, at which the JDK's timers are counted.
  private static final int PLACES = 32;

  /// The number of replays in which that count must change at the same place. Other code in the JVM
  /// also changes it, but not in step with the replays.
  private static final int TIMER_REPLAYS = 20;

  /// The number of virtual threads, or of replays, after which a step should have waited. A quick
  /// coroutine may end its turn before the step begins to wait.
  private static final int TURNS = 100;

  private final MutableSubject<?> subject;
  private final List<String> steps;

  public ThreadProbe(MutableSubject<?> subject, List<String> steps) {
    this.subject = subject;
    this.steps = steps;
  }

  /// Adds any doubt to the warnings of the subject's run.
  public void run() {
    var warnings = subject.context.warnings;
    for (int i = 0; i < TURNS && warnings.lacksTurn() && warnings.virtualThreads() < TURNS; i++) {
      replay(_ -> {});
    }
    warnings.doubtIfLacksTurn();
    if (!warnings.knowsOfThread() && timerThread().filter(this::setsTimer).isPresent()) {
      warnings.noteMistake(
          Warning.doubt(
                  Doubt.THREADS,
                  "the code has used the JDK's timer, as CompletableFuture.orTimeout does, so its timeouts were not ordered or checked; schedule them on an executor of its node")
              .lasting());
    }
  }

  /// Returns the thread of the JDK's timer, which exists once any code has used it.
  private static Optional<Thread> timerThread() {
    var threads = Thread.getAllStackTraces().keySet();
    return threads.stream().filter(it -> it.getName().equals(TIMER_THREAD)).findAny();
  }

  private boolean setsTimer(Thread timer) {
    var places = placesOfChange(timer);
    for (int i = 1; i < TIMER_REPLAYS && !places.isEmpty(); i++) {
      places.and(placesOfChange(timer));
    }
    return !places.isEmpty();
  }

  /// Replays the walk, and returns the places before which the number of timers has changed.
  private BitSet placesOfChange(Thread timer) {
    int distance = steps.size() / PLACES + 1;
    var places = new BitSet();
    long[] last = {countTimers(timer)};
    replay(taken -> {
      if (taken % distance == 0 || taken == steps.size()) {
        long count = countTimers(timer);
        places.set(taken, count != last[0]);
        last[0] = count;
      }
    });
    return places;
  }

  /// Counts the pending timers. Their thread publishes the number only when it goes to sleep.
  private static long countTimers(Thread timer) {
    var marker = new CompletableFuture<Boolean>().completeOnTimeout(true, 0, SECONDS);
    long begin = System.nanoTime();
    while ((!marker.isDone() || timer.getState() == Thread.State.RUNNABLE)
        && System.nanoTime() - begin < SECONDS.toNanos(1)) {
      LockSupport.parkNanos(MICROSECONDS.toNanos(20));
    }
    return ForkJoinPool.commonPool().getDelayedTaskCount();
  }

  /// Replays the walk, and passes the number of steps so far to `inState` in each of its states.
  private void replay(IntConsumer inState) {
    subject.reset();
    inState.accept(0);
    for (int i = 0; i < steps.size(); i++) {
      int step = subject.find(steps.get(i));
      if (step >= 0) {
        subject.take(step);
      }
      inState.accept(i + 1);
    }
    subject.end();
  }
}
