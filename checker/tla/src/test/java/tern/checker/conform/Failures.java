package tern.checker.conform;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.stream.Stream;
import tern.engine.report.Diagram;

/// Reads the errors of failed comparisons.
final class Failures {
  private Failures() {}

  /// Returns the trace of an error: its cause, or else an exception that it has suppressed.
  static String trace(Throwable error) {
    return Stream.concat(Stream.ofNullable(error.getCause()), Stream.of(error.getSuppressed()))
        .filter(it -> it instanceof Diagram)
        .map(it -> String.valueOf(it.getMessage()).replaceFirst("^\n", ""))
        .collect(joining());
  }

  /// Returns the message of an error, with any trace after its first line.
  static String text(Throwable error) {
    var lines = new ArrayList<>(String.valueOf(error.getMessage()).lines().toList());
    lines.addAll(1, trace(error).lines().toList());
    return String.join("\n", lines);
  }
}
