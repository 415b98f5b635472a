package tern.checker.engine;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;

/// Thrown when a time limit has passed while a user's code loops or blocks. Its stack trace is that
/// of the call that has not returned.
@Internal
public final class HangException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final int FRAMES = 3;

  private final String call;

  /// The last argument of [Watchdog#at].
  final transient Object way;

  HangException(String call, Object way, StackTraceElement[] stack) {
    this.call = call;
    this.way = way;
    setStackTrace(stack);
  }

  /// Returns a copy that names other steps as the way to the call.
  HangException after(String steps) {
    return new HangException(call, steps, getStackTrace());
  }

  @Override
  public String getMessage() {
    var steps = Subject.written(way.toString());
    return "the time limit has passed, but %s has not returned; steps so far: %s; stack: %s"
        .formatted(
            call,
            steps.isEmpty() ? "none" : steps,
            Origin.own(Stream.of(getStackTrace()))
                .limit(FRAMES)
                .map(String::valueOf)
                .collect(joining(", ")));
  }
}
