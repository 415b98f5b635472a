package tern.tla.trace;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.regex.Pattern;
import tern.engine.text.Text;
import tern.support.TextFiles;

/// Reads a trace of any spec, detecting its format.
public final class TraceReader {
  /// The heap that a trace needs for each byte of its file, and for each step once it is replayed.
  private static final int HEAP_PER_BYTE = 8;

  private static final int HEAP_PER_STEP = 8192;

  /// The size of the largest file that is read, whatever the heap.
  private static final int MAX_BYTES = 1 << 30;

  private static final Pattern STEP = Pattern.compile("\"action\"|\nState \\d");

  /// The formats of a trace that needs a header, for an error message.
  static final String FORMATS =
      "Tern's NDJSON (its first line begins with {\"tern\": 1), ITF, or TLC's text (State 1: ...); take the .ndjson file that Tern's --output writes";

  private TraceReader() {}

  /// Returns the contents of a trace file. Throws [TraceFormatException] if the trace is too large
  /// for the heap.
  public static String text(Path file) {
    long heap = Runtime.getRuntime().maxMemory();
    if (file.toFile().length() > heap / HEAP_PER_BYTE) {
      throw tooLarge(file.toString(), heap);
    }
    return TextFiles.read(file, in -> text(file.toString(), in, heap));
  }

  /// Returns the text of a trace. Throws [TraceFormatException] if the trace needs more than `heap`
  /// bytes.
  static String text(String file, InputStream in, long heap) {
    int most = Math.clamp(heap / HEAP_PER_BYTE, 0, MAX_BYTES);
    byte[] bytes = TextFiles.readAtMost(file, in, most + 1);
    if (bytes.length > most) {
      throw tooLarge(file, heap);
    }
    String text = TextFiles.decode(file, bytes);
    // This count is quick, but misses the steps of some formats.
    if (STEP.matcher(text).results().count() > heap / HEAP_PER_STEP) {
      throw tooLarge(file, heap);
    }
    return text;
  }

  private static TraceFormatException tooLarge(String file, long heap) {
    return new TraceFormatException(
        Text.format(
            "%s is too large to read whole: a heap of %,d MiB holds at most %,d MiB and %,d steps; enlarge it with TERN_OPTS=-Xmx..., or use tern validate, which streams the NDJSON of Ceph's models",
            file,
            heap >> 20,
            Math.min(MAX_BYTES, heap / HEAP_PER_BYTE) >> 20,
            heap / HEAP_PER_STEP));
  }

  /// Parses the trace in `text`, the contents of `file`. Rejects a trace that records the states of
  /// only some of its steps.
  public static Trace parse(String file, String text, TraceSpec spec) {
    Trace trace = parseSteps(file, text, spec, FORMATS);
    checkForm(trace);
    return JsonSource.looksLikeTrace(text)
        ? trace
        : TlcEnding.of(text).map(it -> trace.withHead(trace.head().withEnding(it))).orElse(trace);
  }

  /// Throws [TraceFormatException] if a trace has too many steps to be replayed in this heap.
  public static void requireRoom(String file, Trace trace) {
    long heap = Runtime.getRuntime().maxMemory();
    if (trace.steps().size() > heap / HEAP_PER_STEP) {
      throw tooLarge(file, heap);
    }
  }

  /// Parses the trace in `text`, the contents of `file`. Unlike `parse`, accepts a trace in which
  /// only some steps record a state.
  ///
  /// @param formats the formats that the error about any other text names
  static Trace parseSteps(String file, String text, TraceSpec spec, String formats) {
    if (text.isBlank()) {
      throw new TraceFormatException(file, 1, "the file is empty");
    }
    return JsonSource.looksLikeTrace(text)
        ? JsonTrace.parse(file, text, spec)
        : TlcTrace.parse(file, text, spec)
            .orElseThrow(
                () -> new TraceFormatException(file, 1, "not a trace: expected " + formats));
  }

  /// Whether `text` appears to be a trace in JSON, or to have the headings of TLC's states.
  public static boolean looksLikeTrace(String text) {
    return JsonSource.looksLikeTrace(text) || !TlcLines.of(text).places().isEmpty();
  }

  private static void checkForm(Trace trace) {
    if (trace.steps().isEmpty()) {
      throw new TraceFormatException(trace.file(), 1, "the trace has no steps");
    }
    for (RecordedStep step : trace.steps()) {
      if (trace.hasStates() == (step.state() == null)) {
        throw new TraceFormatException(
            trace.file(),
            step.line(),
            trace.hasStates()
                ? "this step has no state, but the first step has one"
                : "this step has a state, but the first step has none");
      }
      if (step.state() == null && step.call() == null) {
        throw new TraceFormatException(
            trace.file(), step.line(), "this step has neither an action nor a state");
      }
    }
  }
}
