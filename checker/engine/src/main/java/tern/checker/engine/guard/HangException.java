package tern.checker.engine.guard;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.Subject;

/// Thrown when a time limit has passed while a user's code loops or blocks. Its stack trace is that
/// of the call that has not returned.
public final class HangException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final int FRAMES = 3;

  private final String call;

  /// The last argument of [Watchdog#at].
  public final transient Object way;

  HangException(String call, Object way, StackTraceElement[] stack) {
    super(message(call, way, stack));
    this.call = call;
    this.way = way;
    setStackTrace(stack);
  }

  /// Returns a copy that names other steps as the way to the call.
  public HangException after(String steps) {
    return new HangException(call, steps, getStackTrace());
  }

  private static String message(String call, Object way, StackTraceElement[] stack) {
    var text = String.valueOf(way instanceof Supplier<?> lazy ? lazy.get() : way);
    var steps = Subject.written(way instanceof List ? text.substring(1, text.length() - 1) : text);
    return "the time limit has passed, but %s has not returned; steps so far: %s; stack: %s"
        .formatted(
            call,
            steps.isEmpty() ? "none" : steps,
            ThrowSite.own(Stream.of(stack))
                .limit(FRAMES)
                .map(String::valueOf)
                .collect(joining(", ")));
  }
}
