package tern.checker.engine.usercode;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Runs work that a verdict does not need, such as an explanation, advice or a page.
///
/// Such work begins only once the verdict is fixed, and uses nothing that the verdict or the rest
/// of the run still needs. It runs on a thread of its own, since neither TLC nor a user's code
/// obeys a limit. If it hangs, throws or exhausts the memory, it has no result, and the caller
/// leaves out its lines.
public final class OptionalWork {
  private OptionalWork() {}

  /// Returns the result of a job, unless the job fails or outlasts the
  /// [patience][Watchdog#patienceMillis]. An abandoned job is interrupted, and its next report to
  /// the [Watchdog] throws.
  public static <T> Optional<T> attempt(Supplier<T> job) {
    var result = new AtomicReference<T>();
    boolean ended = new Watchdog(Duration.ZERO).runWithinPatience(() -> result.set(job.get()));
    return ended ? Optional.ofNullable(result.get()) : Optional.empty();
  }
}
