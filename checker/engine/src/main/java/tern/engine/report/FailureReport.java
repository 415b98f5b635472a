package tern.engine.report;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.Matcher;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;

/// Builds the error of a `Check` or a `Fuzz` that has found violations. The first line of its
/// message names them, as a build tool's summary may show no more. The diagrams are its cause.
public final class FailureReport {
  private FailureReport() {}

  /// The texts of one violation, each of which is empty or ends with a line break.
  ///
  /// @param diagram the trace, followed by the verdict
  /// @param ending the verdict, with any exception and the call that replays the trace
  /// @param saved the lines that say how to open the trace
  public record Part(String name, String diagram, String ending, String saved) {}

  public static AssertionError of(List<Part> parts, String summary) {
    var names = parts.stream().map(it -> oneLine(it.name)).collect(joining(", "));
    var message = new StringBuilder("Violated: " + names + "\n");
    parts.forEach(it -> message.append(it.ending));
    message.append(summary).append('\n');
    parts.forEach(it -> message.append(parts.size() == 1 ? it.saved : savedWithName(it)));
    var diagrams = parts.stream().map(Part::diagram).filter(it -> !it.isEmpty()).toList();
    var cause = diagrams.isEmpty() ? null : new Diagram(String.join("\n", diagrams));
    return new AssertionError(message.toString().stripTrailing(), cause);
  }

  /// Adds the violation's name to the lines of `TraceFiles`, which speak of a single trace.
  private static String savedWithName(Part part) {
    var ofName = Matcher.quoteReplacement(" of " + oneLine(part.name));
    return part.saved.replaceFirst("(?i)the trace|every step", "$0" + ofName);
  }

  private static String oneLine(String name) {
    return Plain.of(OneLine.of(name));
  }
}
