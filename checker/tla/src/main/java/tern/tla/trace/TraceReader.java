package tern.tla.trace;

import java.nio.file.Path;
import tern.tla.TextFiles;

/// Reads a trace of any spec, detecting its format.
public final class TraceReader {
  private TraceReader() {}

  /// Reads the trace in `file`.
  ///
  /// @throws BadTrace if the file does not contain a valid trace
  public static Trace read(Path file, TraceSpec spec) {
    return parse(file.toString(), TextFiles.read(file), spec);
  }

  /// Parses the trace in `text`, the contents of `file`. Rejects a trace that records the states of
  /// only some of its steps.
  public static Trace parse(String file, String text, TraceSpec spec) {
    Trace trace = parseSteps(file, text, spec);
    checkForm(trace);
    return trace;
  }

  /// Parses the trace in `text`, the contents of `file`. Unlike `parse`, accepts a trace in which
  /// only some steps record a state.
  public static Trace parseSteps(String file, String text, TraceSpec spec) {
    if (text.isBlank()) {
      throw new BadTrace(file, 1, "the file is empty");
    }
    return JsonSource.looksLikeTrace(text)
        ? JsonTrace.parse(file, text, spec)
        : TlcTrace.parse(file, text, spec)
            .orElseThrow(() ->
                new BadTrace(
                    file,
                    1,
                    "not a trace: expected Tern's NDJSON (its first line begins with"
                        + " {\"tern\": 1), ITF, or TLC's text (State 1: ...)"));
  }

  private static void checkForm(Trace trace) {
    if (trace.steps().isEmpty()) {
      throw new BadTrace(trace.file(), 1, "the trace has no steps");
    }
    for (Step step : trace.steps()) {
      if (trace.hasStates() == (step.state() == null)) {
        throw new BadTrace(
            trace.file(),
            step.line(),
            trace.hasStates()
                ? "this step has no state, but the first step has one"
                : "this step has a state, but the first step has none");
      }
      if (step.state() == null && step.call() == null) {
        throw new BadTrace(
            trace.file(), step.line(), "this step has neither an action nor a state");
      }
    }
  }
}
