package tern.checker.engine.guard;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Limits;

/// Enforces a time limit on work that calls a user's code, which may loop or block. The work runs
/// on daemon threads, and must call [#at] before each such call. If the limit has passed, and no
/// thread has done so for five seconds, the watchdog abandons the work. The system property
/// `tern.patience` replaces the five seconds, in milliseconds.
public final class Watchdog {
  /// The milliseconds between two looks at the threads. Counting the looks leaves out the pauses of
  /// the whole JVM.
  private static final int TICK = 20;

  private static final ThreadLocal<@Nullable Task> CURRENT = new ThreadLocal<>();

  private final long begin = System.nanoTime();
  private final Duration limit;

  /// The milliseconds that a call may take. A slow call that returns makes the watchdog wait
  /// longer.
  private long patience = Long.getLong("tern.patience", 5_000);

  private final Duration grace = Duration.ofMillis(patience / 5);
  private volatile boolean overdue;

  /// The progress of one thread. The fields are not volatile, as the watchdog may read them late.
  private final class Task {
    private final Watchdog watchdog = Watchdog.this;
    private volatile boolean abandoned;
    private long calls;
    private @Nullable Object way = "";
    private @Nullable Object step;
    private @Nullable Throwable thrown;

    void run(Runnable work) {
      try {
        CURRENT.set(this);
        work.run();
      } catch (Throwable e) {
        thrown = e;
      }
      way = null;
    }
  }

  /// Starts the clock.
  public Watchdog(Duration limit) {
    this.limit = limit;
  }

  /// Runs a job that may be left out, and abandons it if a call takes half the patience. Returns
  /// whether the job has ended.
  public static boolean attempt(Runnable job) {
    var watchdog = new Watchdog(Duration.ZERO);
    watchdog.patience /= 2;
    try {
      watchdog.run(job);
      return true;
    } catch (HangException e) {
      return false;
    }
  }

  /// Reports progress, if the current thread is watched. Throws if its work has been abandoned.
  ///
  /// @param way the steps so far, as a list, as an object with their text, or as a supplier of
  ///   that; null while only Tern's own code runs, which may take any time
  public static void at(@Nullable Object way) {
    var task = CURRENT.get();
    if (task != null) {
      if (task.abandoned) {
        throw new IllegalStateException("the work has been abandoned");
      }
      task.calls++;
      task.way = way;
    }
  }

  /// Reports progress, and names the step that the current thread computes; null for none.
  public static void in(@Nullable Object step) {
    var task = CURRENT.get();
    if (task != null) {
      task.calls++;
      task.step = step;
    }
  }

  /// Whether the current thread should leave its work unfinished: a fifth of the patience has gone
  /// by since the limit.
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
    if (limit.compareTo(Limits.NONE.time()) >= 0) {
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
    long quiet = 0;
    for (var thread : threads) {
      while (!ends(thread, tasks)) {
        var late = Duration.ofNanos(System.nanoTime() - begin).minus(limit);
        overdue = late.compareTo(grace) > 0;
        long before = calls;
        calls = tasks.stream().mapToLong(it -> it.calls).sum();
        boolean waits = calls == before && tasks.stream().anyMatch(it -> it.way != null);
        patience = waits ? patience : Math.max(patience, 3 * quiet);
        quiet = waits ? quiet + TICK : 0;
        if (quiet > patience && late.isPositive()) {
          abandon(tasks, threads);
        }
      }
    }
  }

  private boolean ends(Thread thread, List<Task> tasks) {
    try {
      return thread.join(Duration.ofMillis(TICK));
    } catch (InterruptedException e) {
      tasks.forEach(it -> it.abandoned = true);
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the search was interrupted", e);
    }
  }

  private void abandon(List<Task> tasks, List<Thread> threads) {
    var hangs = new ArrayList<HangException>();
    for (int i = 0; i < tasks.size(); i++) {
      var way = tasks.get(i).way;
      var step = tasks.get(i).step;
      if (way != null) {
        var call = step == null ? "a call" : "the step " + step;
        hangs.add(new HangException(call, way, threads.get(i).getStackTrace()));
      }
    }
    if (!hangs.isEmpty()) {
      tasks.forEach(it -> it.abandoned = true);
      hangs.stream().skip(1).forEach(hangs.getFirst()::addSuppressed);
      throw hangs.getFirst();
    }
  }
}
