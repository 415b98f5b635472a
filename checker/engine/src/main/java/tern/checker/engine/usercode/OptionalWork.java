package tern.checker.engine.usercode;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Runs work that a verdict does not need.
///
/// Such work runs on a thread of its own, since neither TLC nor a user's code obeys a limit. If it
/// hangs, throws or exhausts the memory, it has no result, and the caller leaves out its lines. It
/// must damage nothing that the rest of the run needs, and its time counts against no [time
/// limit][#nanoTime].
///
/// | kind | work |
/// |---|---|
/// | a failing part | `FailingParts`, in a TLC of its own |
/// | advice at a limit | `LimitAdviser` |
/// | a page beside a verdict | `TraceFiles`, `DerivedFiles` |
/// | a warning's probe | `ResultBuilder`, `IgnoredDeclarations`, `DeterminismCheck`, `LeftOutParts`, `Constants`, `ConditionWatch` |
public final class OptionalWork {
  private static final AtomicLong PAUSED_NANOS = new AtomicLong();
  private static long pausedUntil = System.nanoTime();

  private OptionalWork() {}

  /// Returns the result of a job, unless the job fails or is abandoned. It is abandoned if it makes
  /// no report to the [Watchdog] for five seconds, or takes a minute in all. Both limits follow the
  /// [patience][Watchdog#patienceMillis].
  public static <T> Optional<T> attempt(Supplier<T> job) {
    return attempt(Duration.ZERO, job);
  }

  /// Like [#attempt(Supplier)], for a job that is known to need about `more` time than a small one.
  public static <T> Optional<T> attempt(Duration more, Supplier<T> job) {
    try {
      return Optional.of(call(more, job));
    } catch (ExecutionException ignored) {
      return Optional.empty();
    }
  }

  /// Like [#attempt(Supplier)], for a job that only repeats calls of a user's code that have
  /// returned. If those ran without a time limit, it stays on the caller's thread as they did, with
  /// that thread's locks and `ThreadLocal`s.
  public static <T> Optional<T> attemptRepeat(Supplier<T> job) {
    if (Watchdog.isWatching()) {
      return attempt(job);
    }
    var task = new FutureTask<>(job::get);
    task.run();
    return task.state() == Future.State.SUCCESS ? Optional.of(task.resultNow()) : Optional.empty();
  }

  /// Like [#attempt(Supplier)], for a caller that says why there is no result.
  ///
  /// @throws ExecutionException with the job's exception as its cause, or none if it was abandoned
  public static <T> T call(Supplier<T> job) throws ExecutionException {
    return call(Duration.ZERO, job);
  }

  private static <T> T call(Duration more, Supplier<T> job) throws ExecutionException {
    var task = new FutureTask<>(job::get);
    if (!new Watchdog(Duration.ZERO).runOptional(more, task)) {
      throw new ExecutionException("it has taken too long", /* cause= */ null);
    } else if (task.state() == Future.State.FAILED) {
      throw new ExecutionException(task.exceptionNow());
    }
    return task.resultNow();
  }

  /// Returns the time by which the limits of searches are measured. It is like [System#nanoTime],
  /// but stands still while a caller waits for optional work.
  public static long nanoTime() {
    return System.nanoTime() - PAUSED_NANOS.get();
  }

  /// Notes that a caller has been waiting since this value of [System#nanoTime].
  static synchronized void pause(long since) {
    long now = System.nanoTime();
    PAUSED_NANOS.addAndGet(Math.min(now - since, now - pausedUntil));
    pausedUntil = now;
  }
}
