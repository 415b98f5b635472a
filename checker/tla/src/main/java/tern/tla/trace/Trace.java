package tern.tla.trace;

import java.util.List;
import java.util.OptionalInt;

/// The contents of a trace file.
///
/// @param file the file's name, for error messages
/// @param line the line number of the header
/// @param steps the steps; if they have states, the first one holds the initial state
/// @param repeated the number of final steps that repeat forever, as in a [ValuePath]
public record Trace(
    String file,
    int line,
    TraceHeader head,
    List<RecordedStep> steps,
    OptionalInt repeated,
    Format format) {

  /// Whether a file is in Tern's own format, or in one that a model checker writes.
  public enum Format {
    NDJSON,
    /// TLC's JSON, which has lists for sets and strings for the keys of functions.
    TLC_JSON,
    OTHER
  }

  public Trace {
    steps = List.copyOf(steps);
  }

  /// Creates a trace that is not in Tern's own format.
  public Trace(
      String file, int line, TraceHeader head, List<RecordedStep> steps, OptionalInt repeated) {
    this(file, line, head, steps, repeated, Format.OTHER);
  }

  /// Creates a finite trace.
  public Trace(String file, int line, TraceHeader head, List<RecordedStep> steps) {
    this(file, line, head, steps, OptionalInt.empty());
  }

  Trace withHead(TraceHeader other) {
    return new Trace(file, line, other, steps, repeated, format);
  }

  /// Whether the trace records states. If so, it records all of them, including the initial state.
  public boolean hasStates() {
    return !steps.isEmpty() && steps.getFirst().state() != null;
  }

  /// Returns `file:line` of the header, for error messages.
  public String place() {
    return file + ":" + line;
  }
}
