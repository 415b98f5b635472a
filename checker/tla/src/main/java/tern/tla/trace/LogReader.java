package tern.tla.trace;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.tla.TextFiles;
import tern.tla.json.JacksonTokens;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/// Reads a log step by step. A log is a trace whose steps may omit their action, their parameters
/// or any part of their state. A log in NDJSON is streamed, and may have any size; a log in another
/// format is read whole.
public final class LogReader {
  /// The number of bytes after which a log can no longer be read again from its start.
  private static final int REWINDABLE = 32 << 20;

  private final String file;
  private final BufferedInputStream in;
  private final TraceSpec spec;
  private final Set<String> ignored;
  private Pass pass;
  private boolean rewindable = true;

  /// A step of a log.
  ///
  /// @param number the step's line number
  /// @param state the state after the step, as the log has it
  public record Line(int number, @Nullable Call call, @Nullable JsonNode state) {}

  /// One reading of the log from its start.
  private record Pass(Trace header, Supplier<@Nullable Line> lines) {}

  /// Reads the header of a log. The caller must close `in`.
  ///
  /// @param file the log's name, for error messages
  /// @param ignored the keys to skip in the header, in a step and among its parameters
  public LogReader(String file, InputStream in, TraceSpec spec, Set<String> ignored) {
    this.file = file;
    this.in = new BufferedInputStream(in);
    this.spec = spec;
    this.ignored = Set.copyOf(ignored);
    this.in.mark(REWINDABLE);
    this.pass = begin();
  }

  /// Returns the log's name and header, as a trace without steps.
  public Trace header() {
    return pass.header;
  }

  /// Returns the keys that the user wants to be skipped.
  public Set<String> ignored() {
    return ignored;
  }

  /// Returns the next step, or null at the end of the log.
  public @Nullable Line next() {
    return pass.lines.get();
  }

  /// Returns to the first step, and returns whether that was possible. It is possible until 32 MiB
  /// have been read, or [#forgetStart] is called.
  public boolean rewind() {
    if (!rewindable || !reset()) {
      return false;
    }
    pass = begin();
    return true;
  }

  /// Gives up [#rewind], so that the start of the log need not be kept in memory.
  public void forgetStart() {
    rewindable = false;
    in.mark(0);
  }

  private boolean reset() {
    try {
      in.reset();
      return true;
    } catch (IOException _) {
      return false; // too much has been read
    }
  }

  private Pass begin() {
    BadTrace problem = null;
    boolean ndjson = false;
    try {
      var start = new Tokens();
      ndjson = start.read(() -> JsonTrace.isNdjson(file, start.tokens));
    } catch (BadTrace e) {
      problem = e;
    }
    if (!reset()) {
      throw new BadTrace(file, 1, "the file is empty");
    }
    return ndjson ? streamed() : whole(problem);
  }

  private Pass streamed() {
    var json = new Tokens();
    var trace = new NdjsonTrace(file, json.tokens, spec, ignored);
    return new Pass(
        json.read(trace::header),
        () -> json.<@Nullable Line>read(() -> trace.next(json.parser::readValueAsTree, Line::new)));
  }

  /// Reads a log in another format than NDJSON.
  ///
  /// @param problem the reason why the log is not JSON, if it is not
  private Pass whole(@Nullable BadTrace problem) {
    String text;
    try {
      text = TraceReader.text(file, in, Runtime.getRuntime().maxMemory());
    } catch (BadTrace tooLarge) {
      throw problem == null ? tooLarge : problem;
    }
    var trace = TraceReader.parseSteps(file, text, spec);
    var form = new Form.RecordOf(new TreeMap<>(spec.variables()));
    var steps = trace.steps().iterator();
    return new Pass(
        new Trace(file, trace.line(), trace.head(), List.of()),
        () -> steps.hasNext() ? line(steps.next(), form) : null);
  }

  private static Line line(Step step, Form form) {
    var state = step.state();
    return new Line(step.line(), step.call(), state == null ? null : ItfValue.of(form, state));
  }

  /// The JSON tokens of the log, from the current position of its stream.
  private final class Tokens {
    private final LogText text = new LogText(file, TextFiles.reader(file, in));
    private final JsonParser parser = JsonParsing.parser(text);
    private final JacksonTokens tokens = new JacksonTokens(parser);

    <T extends @Nullable Object> T read(Supplier<T> step) {
      text.beginStep();
      return JsonParsing.read(file, parser, text::line, text::lastLine, step);
    }
  }
}
