package tern.engine.usercode;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// Runs work that a verdict does not need, such as a failing part, the advice at a limit, a page or
/// the probe for a note. It begins once the search has reported its violations.
///
/// Such work runs on a thread of its own, since neither TLC nor a user's code obeys a limit. If it
/// hangs, throws or exhausts the memory, it has no result, and the caller leaves out its lines.
public final class OptionalWork {
  /// The factor by which a whole job may take longer than one call.
  private static final int CALLS_PER_JOB = 12;

  private OptionalWork() {}

  /// Returns the result of a job, unless the job fails or is abandoned. It is abandoned if it makes
  /// no report to the [Watchdog] for five seconds, or takes a minute in all. Both limits follow the
  /// [patience][Watchdog#patienceMillis].
  public static <T> Optional<T> attempt(Supplier<T> job) {
    return attempt(Duration.ZERO, job);
  }

  /// Like [#attempt(Supplier)], for a job that is known to need about `more` time than a small one.
  public static <T> Optional<T> attempt(Duration more, Supplier<T> job) {
    long stallMillis = Watchdog.patienceMillis() + more.toMillis();
    try {
      return Optional.of(call(stallMillis, CALLS_PER_JOB * stallMillis, job));
    } catch (ExecutionException ignored) {
      return Optional.empty();
    }
  }

  /// Returns the data of a page. The job has a minute, whether or not it reports its progress.
  ///
  /// @throws ExecutionException with the job's exception as its cause, or none if it was abandoned
  public static <T> T page(Supplier<T> job) throws ExecutionException {
    long totalMillis = CALLS_PER_JOB * Watchdog.patienceMillis();
    return call(totalMillis, totalMillis, job);
  }

  private static <T> T call(long stallMillis, long totalMillis, Supplier<T> job)
      throws ExecutionException {
    var task = new FutureTask<>(job::get);
    if (!new Watchdog(Duration.ZERO).runOptional(stallMillis, totalMillis, task)) {
      throw new ExecutionException("it has taken too long", /* cause= */ null);
    } else if (task.state() == Future.State.FAILED) {
      throw new ExecutionException(task.exceptionNow());
    }
    return task.resultNow();
  }
}
