package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.List;

/// Formats and prints the warnings of checks. A warning is a sentence without its full stop.
final class Warnings {
  /// The beginning of a warning among other lines of text.
  static final String PREFIX = "Warning: ";

  private Warnings() {}

  /// Returns a warning as a line of text, without a line break.
  static String line(String warning) {
    return PREFIX + warning + ".";
  }

  /// Returns the warning in a [#line].
  static String inLine(String line) {
    int end = line.endsWith(".") ? line.length() - 1 : line.length();
    return line.substring(PREFIX.length(), end);
  }

  /// Returns a line for each warning, each with a line break.
  static String lines(List<String> warnings) {
    return warnings.stream().map(it -> line(it) + "\n").collect(joining());
  }

  /// Prints a warning on standard error, with its invisible characters escaped.
  static void print(String warning) {
    System.err.println(line(Plain.of(warning)));
  }
}
