package tern.tla.trace;

import java.util.Optional;
import java.util.regex.Pattern;
import tern.engine.text.Plain;

/// Reads how a trace ends from the text that TLC has printed around it.
final class TlcEnding {
  private static final String ERROR = "Error: ";
  private static final String BEFORE_TRACE = "The behavior up to this point";
  private static final int MAX_ERROR_LENGTH = 300;

  private static final Pattern VIOLATION =
      Pattern.compile(
          "(?m)(?:^|Error: )((?:Invariant|(?:Action p|Temporal p|P)ropert).{0,200}? violated|Deadlock reached)");

  /// The lines with which a search, a simulation or a lasso ends.
  private static final Pattern CLOSING =
      Pattern.compile(
          "(?m)^(?!.*Progress\\().*states generated|Finished in |Back to state|: Stuttering");

  private TlcEnding() {}

  /// Returns the violation or the error that TLC reports, if it reports one.
  static Optional<String> of(String text) {
    var violation = VIOLATION.matcher(text);
    var ending = violation.find() ? Optional.of(violation.group(1)) : error(text);
    boolean isWhole =
        CLOSING.matcher(text.substring(Math.max(0, text.lastIndexOf("State ")))).find();
    var doubt =
        isWhole
            ? ""
            : ". The trace may be cut short, since TLC's closing count of states is missing";
    return ending.map(it -> TraceHeader.BY_TLC + Plain.of(it) + doubt);
  }

  /// Returns the error that stands before the trace, without TLC's general advice.
  private static Optional<String> error(String text) {
    int end = text.indexOf(ERROR + BEFORE_TRACE);
    int start = text.lastIndexOf(ERROR, end - 1);
    if (start < 0) {
      return Optional.empty();
    }
    var error =
        text.substring(start + ERROR.length(), end)
            .replaceAll("\\s+", " ")
            .replaceFirst("^.*The exception was a \\S+ : ", "")
            .replaceFirst("\\.? $", "");
    return Optional.of(
        error.length() > MAX_ERROR_LENGTH ? error.substring(0, MAX_ERROR_LENGTH) + "…" : error);
  }
}
