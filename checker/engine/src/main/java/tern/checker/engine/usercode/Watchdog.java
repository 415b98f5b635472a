package tern.checker.engine.usercode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Enforces a time limit on work that calls a user's code, which may loop or block. The work runs
/// on daemon threads, and must call [#at] before each such call. If the limit has passed, and no
/// thread has done so for five seconds, the watchdog abandons the work. The system property
/// `tern.patience` replaces the five seconds, in milliseconds.
public final class Watchdog {
  /// The time limit that stands for none.
  public static final Duration NO_LIMIT = Duration.ofDays(365);

  /// The interval at which the threads are polled. Time is measured by counting polls, which leaves
  /// out the pauses of the whole JVM.
  private static final int POLL_MILLIS = 20;

  private static final ThreadLocal<@Nullable Task> CURRENT = new ThreadLocal<>();

  private final long begin = System.nanoTime();
  private final Duration limit;

  /// The milliseconds that a call may take. A slow call that returns makes the watchdog wait
  /// longer.
  private long patienceMillis = Long.getLong("tern.patience", 5_000);

  /// The time after the limit during which work may still be finished; see [#isOverdue].
  private final Duration grace = Duration.ofMillis(patienceMillis / 5);

  private volatile boolean overdue;

  /// The progress of one thread. The fields are not volatile, as the watchdog may read them late.
  private final class Task {
    private final Watchdog watchdog = Watchdog.this;
    private volatile boolean abandoned;
    private long calls;

    /// The last argument of [Watchdog#at], or null while only Tern's own code runs.
    private @Nullable Object position = List.of();

    /// The step that is being computed, if it is known.
    private @Nullable Object step;

    private @Nullable Throwable thrown;

    void run(Runnable work) {
      try {
        CURRENT.set(this);
        work.run();
      } catch (Throwable e) {
        thrown = e;
      }
      position = null;
    }
  }

  /// Starts the clock.
  public Watchdog(Duration limit) {
    this.limit = limit;
  }

  /// Runs an optional job, and abandons it if a call takes half as long as is usually allowed.
  /// Returns whether the job has ended.
  public static boolean attempt(Runnable job) {
    var watchdog = new Watchdog(Duration.ZERO);
    watchdog.patienceMillis /= 2;
    try {
      watchdog.run(job);
      return true;
    } catch (HangException e) {
      return false;
    }
  }

  /// Reports that the current thread is about to call a user's code before any step was taken.
  public static void atStart() {
    at(List.of());
  }

  /// Reports that the current thread now runs only Tern's own code, which may take any time.
  public static void inOwnCode() {
    at(null);
  }

  /// Reports that the current thread, if it is watched, is about to call a user's code. Throws if
  /// its work has been abandoned.
  ///
  /// @param position the steps so far, for the message of a [HangException]: a list, an object with
  ///   their text, or a supplier of that text; null only from [#inOwnCode]
  public static void at(@Nullable Object position) {
    var task = CURRENT.get();
    if (task != null) {
      if (task.abandoned) {
        throw new IllegalStateException("the work has been abandoned");
      }
      task.calls++;
      task.position = position;
    }
  }

  /// Reports that the current thread has finished computing a step.
  public static void endStep() {
    beginStep(null);
  }

  /// Reports the step that the current thread begins to compute; null only from [#endStep].
  public static void beginStep(@Nullable Object step) {
    var task = CURRENT.get();
    if (task != null) {
      task.calls++;
      task.step = step;
    }
  }

  /// Whether the current thread should leave its work unfinished, as the limit and a short grace
  /// period have passed.
  public static boolean isOverdue() {
    var task = CURRENT.get();
    return task != null && task.watchdog.overdue;
  }

  /// Like [#run], for a job with a result.
  public <T> T call(Supplier<T> job) {
    var result = new ArrayList<T>();
    run(() -> result.add(job.get()));
    return result.getFirst();
  }

  /// Runs a job. Without a time limit, the current thread runs it.
  ///
  /// @throws HangException if a call does not return
  public void run(Runnable job) {
    if (limit.compareTo(NO_LIMIT) >= 0) {
      job.run();
    } else {
      runAll(List.of(job));
    }
  }

  /// Runs jobs in parallel, and rethrows the exception of the first that throws.
  ///
  /// @throws HangException if a call does not return; further such calls are suppressed by it
  public void runAll(List<Runnable> jobs) {
    var tasks = new ArrayList<Task>();
    var threads = new ArrayList<Thread>();
    for (var job : jobs) {
      var task = new Task();
      tasks.add(task);
      threads.add(Thread.ofPlatform().daemon().name("tern-worker").start(() -> task.run(job)));
    }
    await(tasks, threads);
    for (var task : tasks) {
      switch (task.thrown) {
        case null -> {}
        case Error e -> throw e;
        case RuntimeException e -> throw e;
        default -> throw new IllegalStateException(task.thrown);
      }
    }
  }

  private void await(List<Task> tasks, List<Thread> threads) {
    long calls = 0;
    long stalledMillis = 0;
    for (var thread : threads) {
      while (!hasEnded(thread, tasks)) {
        var pastLimit = Duration.ofNanos(System.nanoTime() - begin).minus(limit);
        overdue = pastLimit.compareTo(grace) > 0;
        long callsBefore = calls;
        calls = tasks.stream().mapToLong(it -> it.calls).sum();
        if (calls == callsBefore && tasks.stream().anyMatch(it -> it.position != null)) {
          stalledMillis += POLL_MILLIS;
        } else {
          patienceMillis = Math.max(patienceMillis, 3 * stalledMillis);
          stalledMillis = 0;
        }
        if (stalledMillis > patienceMillis && pastLimit.isPositive()) {
          abandon(tasks, threads);
        }
      }
    }
  }

  /// Waits for one polling interval, and returns whether the thread has ended.
  private boolean hasEnded(Thread thread, List<Task> tasks) {
    try {
      return thread.join(Duration.ofMillis(POLL_MILLIS));
    } catch (InterruptedException e) {
      tasks.forEach(it -> it.abandoned = true);
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the search was interrupted", e);
    }
  }

  private void abandon(List<Task> tasks, List<Thread> threads) {
    var hangs = new ArrayList<HangException>();
    for (int i = 0; i < tasks.size(); i++) {
      var position = tasks.get(i).position;
      var step = tasks.get(i).step;
      if (position != null) {
        var call = step == null ? "a call" : "the step " + step;
        hangs.add(new HangException(call, position, threads.get(i).getStackTrace()));
      }
    }
    if (!hangs.isEmpty()) {
      tasks.forEach(it -> it.abandoned = true);
      hangs.stream().skip(1).forEach(hangs.getFirst()::addSuppressed);
      throw hangs.getFirst();
    }
  }
}
