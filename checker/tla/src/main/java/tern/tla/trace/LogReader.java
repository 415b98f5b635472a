package tern.tla.trace;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.support.TextFiles;
import tern.tla.json.JacksonTokens;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads a log step by step. A log is a trace whose steps may omit their action, their parameters
/// or any part of their state. A log in NDJSON is streamed, and may have any size; a log in another
/// format is read whole.
public final class LogReader {
  /// The maximum number of bytes that are read, and then read again, to detect the format.
  private static final int LOOKAHEAD = 32 << 20;

  private final String file;
  private final BufferedInputStream in;
  private final TraceSpec spec;
  private final Set<String> ignored;
  private final Rules rules;
  private final Contents contents;
  private final Set<String> skippedVariables = new TreeSet<>();

  /// A step of a log.
  ///
  /// @param number the step's line number
  /// @param state the state after the step, as the log has it
  /// @param nullParameters the parameters that the log gives as `null`, which `call` leaves out
  public record Line(
      int number, @Nullable NamedCall call, @Nullable JsonNode state, Set<String> nullParameters) {}

  /// The rules for a log in NDJSON.
  public enum Rules {
    /// The log must begin with a header.
    OF_CEPH,
    /// The header is optional, and a variable may stand beside the action.
    OF_ANY_SPEC
  }

  /// The header of the log, and the source of its remaining steps.
  private record Contents(Trace header, boolean loops, Supplier<@Nullable Line> lines) {}

  /// Reads the header of a log. The caller must close `in`.
  ///
  /// @param file the log's name, for error messages
  /// @param ignored the keys to skip in the header, in a step and among its parameters, unless the
  ///   format or the action has them
  public LogReader(String file, InputStream in, TraceSpec spec, Set<String> ignored) {
    this(file, in, spec, ignored, Rules.OF_CEPH);
  }

  /// Reads the header of a log, if it has one.
  public LogReader(String file, InputStream in, TraceSpec spec, Set<String> ignored, Rules rules) {
    this.file = file;
    this.in = new BufferedInputStream(in);
    this.spec = spec;
    this.ignored = Set.copyOf(ignored);
    this.rules = rules;
    this.contents = begin();
  }

  /// Returns the log's name and header, as a trace without steps.
  public Trace header() {
    return contents.header;
  }

  /// Whether the log says that its last steps repeat forever.
  public boolean loops() {
    return contents.loops;
  }

  /// Returns the keys that the user wants to be skipped.
  public Set<String> ignored() {
    return ignored;
  }

  /// Returns the variables that lines so far have had beside their action, under an ignored key.
  public Set<String> skippedVariables() {
    return skippedVariables;
  }

  /// Returns the next step, or null at the end of the log.
  public @Nullable Line next() {
    return contents.lines.get();
  }

  /// Detects the log's format from its beginning, and then reads it again from the start.
  private Contents begin() {
    in.mark(LOOKAHEAD);
    TraceFormatException problem = null;
    boolean ndjson = false;
    try {
      var start = new Tokens();
      ndjson = start.read(() -> JsonTrace.isNdjson(file, start.tokens));
    } catch (TraceFormatException e) {
      problem = e;
    }
    try {
      in.reset();
    } catch (IOException ignored) { // only white space can exhaust the lookahead
      throw new TraceFormatException(file, 1, "the file is empty");
    }
    in.mark(0); // lets the stream drop what it has read
    if (rules == Rules.OF_ANY_SPEC && problem instanceof JsonTrace.NoHeader) {
      var empty = new Trace(file, 1, TraceHeader.UNKNOWN, List.of());
      return streamed(_ -> new NdjsonReader.Header(empty, /* repeated= */ null, /* steps= */ null));
    }
    return ndjson ? streamed(NdjsonReader::header) : whole(problem);
  }

  /// Begins to read a log in NDJSON.
  ///
  /// @param readHeader reads the header line, or supplies one if the log has none
  private Contents streamed(Function<NdjsonReader, NdjsonReader.Header> readHeader) {
    var json = new Tokens();
    var reader = new NdjsonReader(file, json.tokens, spec, ignored);
    var header = json.read(() -> readHeader.apply(reader));
    return new Contents(
        header.trace(),
        header.repeated() != null,
        () -> json.<@Nullable Line>read(() -> nextLine(reader, json.parser)));
  }

  private @Nullable Line nextLine(NdjsonReader reader, JsonParser parser) {
    var flat = rules == Rules.OF_ANY_SPEC ? spec.variables().keySet() : Set.<String>of();
    NdjsonReader.Step<JsonNode> step = reader.next(parser::readValueAsTree, flat);
    return step == null
        ? null
        : new Line(step.line(), step.call(), wholeState(step), Set.copyOf(step.nullParameters()));
  }

  /// Returns the state of a step, with the variables that stand beside its action.
  private @Nullable JsonNode wholeState(NdjsonReader.Step<JsonNode> step) {
    var state = step.state();
    for (var it : step.variables().entrySet()) {
      if (ignored.contains(it.getKey())) {
        skippedVariables.add(it.getKey());
        continue;
      }
      state = state == null ? JsonNodeFactory.instance.objectNode() : state;
      if (state instanceof ObjectNode object
          && object.replace(it.getKey(), it.getValue()) != null) {
        throw new TraceFormatException(
            file, step.line(), it.getKey() + " stands both in the state and beside it");
      }
    }
    return state;
  }

  /// Reads a log in another format than NDJSON.
  ///
  /// @param problem the reason why the log is not JSON, if it is not
  private Contents whole(@Nullable TraceFormatException problem) {
    String text;
    try {
      text = TraceReader.text(file, in, Runtime.getRuntime().maxMemory());
    } catch (TraceFormatException tooLarge) {
      throw problem == null ? tooLarge : problem;
    }
    var formats =
        rules == Rules.OF_CEPH
            ? TraceReader.FORMATS
            : "a JSON object on each line, ITF, or TLC's text (State 1: ...); remove any other line, such as a comment";
    var trace = TraceReader.parseSteps(file, text, spec, formats);
    var schema = new ValueSchema.RecordOf(new TreeMap<>(spec.variables()));
    var steps = withInit(trace.steps()).iterator();
    return new Contents(
        new Trace(file, trace.line(), trace.head(), List.of()),
        trace.repeated().isPresent(),
        () -> steps.hasNext() ? line(steps.next(), schema) : null);
  }

  /// Names the first step `Init` if it has no action, because ITF and TLC's text begin with the
  /// initial state.
  private static List<RecordedStep> withInit(List<RecordedStep> steps) {
    var named = new ArrayList<>(steps);
    if (!steps.isEmpty() && steps.getFirst().call() == null) {
      var first = named.removeFirst();
      named.addFirst(new RecordedStep(first.line(), new NamedCall(NamedCall.INIT), first.state()));
    }
    return named;
  }

  private static Line line(RecordedStep step, ValueSchema schema) {
    var state = step.state();
    return new Line(
        step.line(), step.call(), state == null ? null : ItfValue.of(schema, state), Set.of());
  }

  /// The JSON tokens of the log, from the current position of its stream.
  private final class Tokens {
    private final LogText text = new LogText(file, TextFiles.reader(file, in));
    private final JsonParser parser = JsonParsing.parser(text);
    private final JacksonTokens tokens = new JacksonTokens(parser);

    <T extends @Nullable Object> T read(Supplier<T> step) {
      text.beginStep();
      return JsonParsing.convertingErrors(file, parser, text::line, text::lastLine, step);
    }
  }
}
