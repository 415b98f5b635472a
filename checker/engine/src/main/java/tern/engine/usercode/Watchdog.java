package tern.engine.usercode;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Enforces a time limit on work that calls a user's code, which may loop or block. The work runs
/// on daemon threads, and reports each such call with [#at]. If the limit has passed, and no thread
/// has reported a call for five seconds, the watchdog abandons the work. The system property
/// `tern.patience` replaces the five seconds, in milliseconds. Without that property, a call may
/// take any time under a debugger, where it may stand at a breakpoint.
///
/// The reports are static methods that find their watchdog through the current thread, so that no
/// watchdog has to be passed down to each call. On a thread that is not watched they do nothing.
public final class Watchdog {
  /// The time limit that stands for none.
  public static final Duration NO_LIMIT = Duration.ofDays(365);

  /// The interval at which the threads are polled. Time is measured by counting polls, which leaves
  /// out the pauses of the whole JVM.
  private static final int POLL_MILLIS = 20;

  /// The factor by which the patience exceeds the slowest call that has returned.
  private static final int SLOW_CALL_FACTOR = 3;

  private static final String PATIENCE = "tern.patience";
  private static final long DEFAULT_PATIENCE_MILLIS = 5_000;

  /// The task of the current thread, if it is watched.
  private static final ThreadLocal<@Nullable Task> CURRENT = new ThreadLocal<>();

  private final long begin = System.nanoTime();
  private final Duration limit;

  /// The milliseconds that a call may take. A slow call that returns makes the watchdog wait
  /// longer.
  private long patienceMillis = patienceMillis();

  /// The time after the limit during which work may still be finished; see [#isOverdue].
  private final Duration grace = Duration.ofMillis(patienceMillis / 5);

  private volatile boolean overdue;

  /// The progress of one thread. The fields are not volatile, as the watchdog may read them late.
  private final class Task {
    private final Watchdog watchdog = Watchdog.this;
    private volatile boolean abandoned;

    /// The number of reports so far. A thread makes progress as long as this number grows.
    private long reports;

    /// Whether the thread may be in a user's code. Only then can it count as hanging.
    private boolean inUserCode = true;

    /// The steps that have led to the current call, as last passed to [Watchdog#at].
    private Object stepsSoFar = List.of();

    /// The step that is being computed, if it is known.
    private @Nullable Object step;

    private @Nullable Throwable thrown;

    /// Whether the thread is in [Watchdog#interruptIfOverdue]. Guarded by this task.
    private boolean isInterruptible;

    synchronized void setInterruptible(boolean value) {
      isInterruptible = value;
      var _ = Thread.interrupted(); // the interrupt was for the job that has ended
    }

    synchronized void interrupt(Thread thread) {
      if (isInterruptible) {
        thread.interrupt();
      }
    }

    void run(Runnable work) {
      try {
        CURRENT.set(this);
        work.run();
      } catch (Throwable e) {
        thrown = e;
      }
      inUserCode = false;
    }

    /// Counts a report, and throws if the work has been abandoned.
    void countReport() {
      if (abandoned) {
        throw new IllegalStateException("the work has been abandoned");
      }
      reports++;
    }
  }

  /// Starts the clock.
  public Watchdog(Duration limit) {
    this.limit = limit;
  }

  /// Returns the milliseconds after which a call of a user's code counts as hanging.
  public static long patienceMillis() {
    return Long.getLong(PATIENCE, DEFAULT_PATIENCE_MILLIS);
  }

  /// Whether a call that seems to hang may stand at a breakpoint, and the user has set no patience.
  private static boolean mayBeDebugged() {
    return Long.getLong(PATIENCE) == null
        && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(it -> it.startsWith("-agentlib:jdwp") || it.startsWith("-Xrunjdwp"));
  }

  /// Runs a job that a search can do without, and abandons it if a call takes half as long as is
  /// usually allowed. Returns whether the job has ended. Unlike [OptionalWork], it rethrows the
  /// job's exception.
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
    var task = CURRENT.get();
    if (task != null) {
      task.countReport();
      task.inUserCode = false;
    }
  }

  /// Reports that the current thread, if it is watched, is about to call a user's code. Throws if
  /// its work has been abandoned.
  ///
  /// @param stepsSoFar the steps that have led to the call. They are turned into text only if the
  ///   call hangs, by the rules of [HangException#position].
  public static void at(Object stepsSoFar) {
    var task = CURRENT.get();
    if (task != null) {
      task.countReport();
      task.stepsSoFar = stepsSoFar;
      task.inUserCode = true;
    }
  }

  /// Reports that the current thread has got further in a long loop, such as one over the initial
  /// states. Its position stays as it was last reported.
  public static void noteProgress() {
    var task = CURRENT.get();
    if (task != null) {
      task.reports++;
    }
  }

  /// Reports the step that the current thread begins to compute, so that a hang can name it.
  public static void beginStep(Object step) {
    var task = CURRENT.get();
    if (task != null) {
      task.reports++;
      task.step = step;
    }
  }

  /// Reports that the current thread has finished computing a step.
  public static void endStep() {
    var task = CURRENT.get();
    if (task != null) {
      task.reports++;
      task.step = null;
    }
  }

  /// Whether the current thread should leave its work unfinished, as the limit and a short grace
  /// period have passed.
  public static boolean isOverdue() {
    var task = CURRENT.get();
    return task != null && task.watchdog.overdue;
  }

  /// Runs a job on the current thread, which is interrupted if it becomes [overdue][#isOverdue]
  /// meanwhile. The thread must be one of [#runAll].
  public static void interruptIfOverdue(Runnable job) {
    var task = Objects.requireNonNull(CURRENT.get());
    task.setInterruptible(true);
    try {
      job.run();
    } finally {
      task.setInterruptible(false);
    }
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

  /// Runs a job of [OptionalWork] on another thread, and returns whether it has ended. A job that
  /// is abandoned is interrupted, and its next report throws.
  ///
  /// @param stallMillis the time for which the job may make no report
  /// @param totalMillis the time that it may take in all
  boolean runOptional(long stallMillis, long totalMillis, Runnable job) {
    var task = new Task();
    var thread = Thread.ofPlatform().daemon().name("tern-optional").start(() -> task.run(job));
    long stalledMillis = 0;
    try {
      for (long millis = 0;
          (stalledMillis <= stallMillis && millis <= totalMillis) || mayBeDebugged();
          millis += POLL_MILLIS) {
        long reports = task.reports;
        if (thread.join(Duration.ofMillis(POLL_MILLIS))) {
          return true;
        }
        stalledMillis = task.reports == reports ? stalledMillis + POLL_MILLIS : 0;
        overdue = isOverdue();
        Optional.ofNullable(CURRENT.get()).ifPresent(caller -> caller.reports++);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    task.abandoned = true;
    thread.interrupt();
    return false;
  }

  /// Waits for all threads, and abandons them if none has made progress for too long.
  private void await(List<Task> tasks, List<Thread> threads) {
    long reports = 0;
    long stalledMillis = 0;
    for (var thread : threads) {
      while (!awaitOnePoll(thread, tasks)) {
        var pastLimit = Duration.ofNanos(System.nanoTime() - begin).minus(limit);
        overdue = pastLimit.compareTo(grace) > 0;
        for (int i = 0; overdue && i < tasks.size(); i++) {
          tasks.get(i).interrupt(threads.get(i));
        }
        long reportsBefore = reports;
        reports = tasks.stream().mapToLong(it -> it.reports).sum();
        if (reports == reportsBefore && tasks.stream().anyMatch(it -> it.inUserCode)) {
          stalledMillis += POLL_MILLIS;
        } else {
          patienceMillis = Math.max(patienceMillis, SLOW_CALL_FACTOR * stalledMillis);
          stalledMillis = 0;
        }
        if (stalledMillis > patienceMillis && pastLimit.isPositive() && !mayBeDebugged()) {
          abandon(tasks, threads);
        }
      }
    }
  }

  /// Waits for one polling interval, and returns whether the thread has ended.
  private boolean awaitOnePoll(Thread thread, List<Task> tasks) {
    try {
      return thread.join(Duration.ofMillis(POLL_MILLIS));
    } catch (InterruptedException e) {
      tasks.forEach(it -> it.abandoned = true);
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the search was interrupted", e);
    }
  }

  /// Throws a [HangException] for the threads that are in a user's code, if there are any.
  private void abandon(List<Task> tasks, List<Thread> threads) {
    var hangs = new ArrayList<HangException>();
    for (int i = 0; i < tasks.size(); i++) {
      var task = tasks.get(i);
      if (task.inUserCode) {
        var step = task.step;
        var call = step == null ? "a call" : "the step " + step;
        hangs.add(new HangException(call, task.stepsSoFar, threads.get(i).getStackTrace()));
      }
    }
    if (!hangs.isEmpty()) {
      tasks.forEach(it -> it.abandoned = true);
      hangs.stream().skip(1).forEach(hangs.getFirst()::addSuppressed);
      throw hangs.getFirst();
    }
  }
}
