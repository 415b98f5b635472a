package tern.engine.usercode;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.engine.text.PrintableText;

/// Thrown when a time limit has passed while a user's code loops or blocks. Its stack trace is that
/// of the call that has not returned.
public final class HangException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final int MAX_FRAMES = 3;

  private final String call;

  /// The steps that the hanging thread last reported to [Watchdog#at]. The message shows the
  /// elements of a list, the result of a supplier, and the `toString` of any other object.
  public final transient Object position;

  HangException(String call, Object position, StackTraceElement[] stack) {
    super(message(call, position, stack));
    this.call = call;
    this.position = position;
    setStackTrace(stack);
  }

  /// Returns a copy that names `steps` as the steps that led to the call.
  public HangException after(String steps) {
    return new HangException(call, steps, getStackTrace());
  }

  private static String message(String call, Object position, StackTraceElement[] stack) {
    var steps = PrintableText.ofStep(describe(position));
    return "the time limit has passed, but %s has not returned; steps so far: %s; stack: %s"
        .formatted(
            call,
            steps.isEmpty() ? "none" : steps,
            ThrowSite.outsideLibraries(Stream.of(stack))
                .limit(MAX_FRAMES)
                .map(String::valueOf)
                .collect(joining(", ")));
  }

  private static String describe(Object position) {
    return switch (position) {
      case Supplier<?> lazy -> String.valueOf(lazy.get());
      case List<?> steps -> steps.stream().map(String::valueOf).collect(joining(", "));
      default -> position.toString();
    };
  }
}
