package tern.tla.trace;

import static tern.tla.trace.NdjsonTrace.REPEATED;
import static tern.tla.trace.NdjsonTrace.STEPS;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.engine.text.Shell;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// Reads [Tern's own trace format][NdjsonTrace], as a whole trace or step by step.
final class NdjsonReader {
  private static final List<String> HEADER_KEYS =
      Stream.concat(HeadJson.KEYS.stream(), Stream.of(STEPS, REPEATED)).toList();
  private static final List<String> STEP_KEYS = List.of("action", "params", "state");
  private static final Pattern NAME = Pattern.compile("\\w{1,100}");

  private final String file;
  private final JsonTokens json;
  private final TraceSpec spec;

  /// The keys to skip; null if the command has no `--ignore-key`, so that no error suggests it.
  private final @Nullable Set<String> ignored;

  /// The header line.
  ///
  /// @param trace the file's name and header, as a trace without steps
  /// @param repeated the number of last steps that repeat forever; null if the trace is finite
  /// @param steps the number of steps, or null if the file does not state it
  record Header(Trace trace, @Nullable JsonMember repeated, @Nullable JsonMember steps) {}

  /// A step, whose state has the type `S`.
  ///
  /// @param nullParameters the parameters that are given as `null`, which `call` leaves out
  /// @param variables the variables that stand beside the action, instead of in the state
  record Step<S>(
      int line,
      @Nullable NamedCall call,
      @Nullable S state,
      Set<String> nullParameters,
      Map<String, S> variables) {}

  /// The parameters of a step, as the file gives them.
  ///
  /// @param skipped the parameters whose names the user wants to be ignored
  /// @param nulls the names of the parameters whose value is JSON's null
  private record Parameters(
      Map<String, Value> values, Map<String, JsonTree> skipped, Set<String> nulls) {
    static final Parameters NONE = new Parameters(Map.of(), Map.of(), Set.of());
  }

  /// Creates a reader.
  ///
  /// @param ignored the keys to skip, or null if the user has no option to name such keys
  NdjsonReader(String file, JsonTokens json, TraceSpec spec, @Nullable Set<String> ignored) {
    this.file = file;
    this.json = json;
    this.spec = spec;
    this.ignored = ignored;
  }

  static Trace read(String file, JsonTokens json, TraceSpec spec) {
    return new NdjsonReader(file, json, spec, /* ignored= */ null).readTrace();
  }

  private Trace readTrace() {
    Header header = header();
    Trace empty = header.trace();
    ValueSchema schema = new ValueSchema.RecordOf(new TreeMap<>(spec.variables()));
    Supplier<Value> state = () -> ValueCoercion.fit(schema, ValueJson.fromTokens(json));
    List<RecordedStep> steps = new ArrayList<>();
    for (Step<Value> step = next(state, Set.of()); step != null; step = next(state, Set.of())) {
      steps.add(new RecordedStep(step.line(), step.call(), step.state()));
    }
    if (!steps.isEmpty() && isBareInit(steps.getFirst())) {
      steps.removeFirst();
    }
    boolean hasStates = new Trace(file, empty.line(), empty.head(), steps).hasStates();
    // In a trace with states, the first line is the initial state, which cannot repeat as a step.
    int count = hasStates ? steps.size() - 1 : steps.size();
    requireWhole(header, count);
    JsonMember repeated = header.repeated();
    OptionalInt loop =
        repeated == null ? OptionalInt.empty() : OptionalInt.of(repeated.number(count));
    return new Trace(file, empty.line(), empty.head(), steps, loop, Trace.Format.NDJSON);
  }

  private void requireWhole(Header header, int count) {
    int stated = header.steps() == null ? count : header.steps().number(Integer.MAX_VALUE);
    if (count < stated) {
      throw new TraceFormatException(
          file,
          header.trace().line(),
          "the trace is cut short: it has %s of its %s steps; to open them anyway, remove \"steps\" from this line"
              .formatted(count, stated));
    }
  }

  /// Reads the header, which precedes the steps.
  Header header() {
    nextObject();
    int line = json.line();
    Map<String, JsonMember> members =
        JsonMember.read(file, json, name -> HEADER_KEYS.contains(name) || !isIgnored(name));
    for (JsonMember member : members.values()) {
      if (!HEADER_KEYS.contains(member.name())) {
        throw member.error(unknownKeyMessage("the header", member.name(), HEADER_KEYS));
      }
    }
    Trace empty = new Trace(file, line, HeadJson.read(members), List.of());
    return new Header(empty, members.get(REPEATED), members.get(STEPS));
  }

  private boolean isIgnored(String key) {
    return ignored != null && ignored.contains(key);
  }

  private String unknownKeyMessage(String owner, String key, List<String> known) {
    return JsonMember.unknown(owner, key, known)
        + (ignored == null
            ? ""
            : " (to skip it, add --ignore-key " + Shell.quoted(JsonSource.brief(key)) + ")");
  }

  /// Whether a step has the action `Init` but no state. A trace begins with such a step if its
  /// states have been stripped.
  private static boolean isBareInit(RecordedStep step) {
    return step.state() == null
        && step.call() != null
        && step.call().action().equals(NamedCall.INIT);
  }

  /// Advances to the next object, skipping array brackets, and returns whether there is one.
  private boolean nextObject() {
    JsonToken token = json.nextToken();
    while (token == JsonToken.START_ARRAY || token == JsonToken.END_ARRAY) {
      token = json.nextToken();
    }
    if (token != null) {
      JsonMember.requireObject(json);
    }
    return token != null;
  }

  /// Reads the next step, or returns null at the end of the trace.
  ///
  /// @param states reads the state that begins at the current token
  /// @param flat the variables that may stand beside the action
  <S> @Nullable Step<S> next(Supplier<S> states, Set<String> flat) {
    if (!nextObject()) {
      return null;
    }
    int line = json.line();
    String action = null;
    Parameters parameters = Parameters.NONE;
    S state = null;
    Map<String, S> variables = new LinkedHashMap<>();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      if (flat.contains(name) && !STEP_KEYS.contains(name)) {
        json.nextToken();
        variables.put(name, states.get());
        continue;
      }
      if (!STEP_KEYS.contains(name) && !isIgnored(name)) {
        // A key of the header at the start of a line means that another trace begins there.
        throw action == null && state == null && HeadJson.KEYS.contains(name)
            ? new TraceFormatException(file, line, JsonTrace.SECOND_TRACE)
            : new IllegalArgumentException(unknownKeyMessage("a step", name, STEP_KEYS));
      }
      if (json.nextToken() != JsonToken.VALUE_NULL) {
        switch (name) {
          case "action" -> action = readAction();
          case "params" -> parameters = readParameters();
          case "state" -> state = states.get();
          default -> json.skipChildren();
        }
      }
    }
    if (action == null && !parameters.values().isEmpty()) {
      throw new TraceFormatException(file, line, "this step has parameters but no action");
    }
    NamedCall call = action == null ? null : call(action, parameters);
    return new Step<>(line, call, state, parameters.nulls(), variables);
  }

  /// Returns a call whose parameters are in the order in which the action declares them. A declared
  /// parameter is kept even if its name is ignored. The action may follow its parameters in a line,
  /// so this cannot be decided while they are read.
  private NamedCall call(String action, Parameters given) {
    Map<String, Value> ordered = new LinkedHashMap<>();
    for (String name : spec.parameters().apply(action)) {
      JsonTree skipped = given.skipped().get(name);
      Value value = skipped == null ? given.values().get(name) : atom(skipped);
      if (value != null) {
        ordered.put(name, value);
      }
    }
    ordered.putAll(given.values()); // appends those that the action does not declare
    return new NamedCall(action, ordered);
  }

  /// Converts a skipped parameter, which may be any JSON, to an integer or a string.
  private static Value atom(JsonTree json) {
    if (json.isInt()) {
      return Value.of(json.intValue());
    }
    return Value.of(json.isString() ? json.text() : json.toString());
  }

  private String readAction() {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw new IllegalArgumentException(
          "expected a string for action, found "
              + JsonSource.brief(JsonTree.read(json).toString()));
    }
    return identifier("action", json.text());
  }

  private Parameters readParameters() {
    JsonMember.requireObject(json);
    var given = new Parameters(new LinkedHashMap<>(), new LinkedHashMap<>(), new HashSet<>());
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      if (json.nextToken() == JsonToken.VALUE_NULL) {
        given.nulls().add(name);
      } else if (isIgnored(name)) {
        given.skipped().put(name, JsonTree.read(json));
      } else {
        given.values().put(identifier("parameter", name), ValueJson.fromTokensWithNull(json));
      }
    }
    return given;
  }

  /// Returns `name` after checking that it looks like a TLA+ identifier, and is therefore safe to
  /// quote in messages.
  ///
  /// @param kind the thing that has the name, for the error message
  private static String identifier(String kind, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "not a valid " + kind + " name: " + JsonSource.quoted(name));
    }
    return name;
  }
}
