package tern.tla.trace;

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
import tern.tla.json.JsonTokens;
import tern.tla.support.Shell;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes Tern's own trace format: a header line, then one line for each step.
///
/// ```text
/// {"tern": 1, "model": "one", "protocol": "seed", "set": {"MaxPins": "1"}}
/// {"action": "ExportDir", "params": {"r": 0, "d": "/a", "p": 1}}
/// ```
///
/// Steps may also have a `state`, encoded as in ITF; the first step then holds the initial state.
/// With `"repeated": 2` in the header, the last two steps repeat forever; with 0, the trace
/// stutters forever in its last state.
///
/// Line breaks are not significant, and the objects may be the elements of an array.
public final class NdjsonTrace {
  private static final String REPEATED = "repeated";
  private static final List<String> HEAD =
      Stream.concat(HeadJson.KEYS.stream(), Stream.of(REPEATED)).toList();
  private static final List<String> STEP = List.of("action", "params", "state");
  private static final Pattern NAME = Pattern.compile("\\w{1,100}");

  private final String file;
  private final JsonTokens json;
  private final TraceSpec spec;
  private final @Nullable Set<String> ignored;
  private final Set<String> nullParameters = new HashSet<>();
  private @Nullable JsonMember repeated;

  /// Creates a step from its line number, its action and its state.
  @FunctionalInterface
  interface StepFactory<S, T> {
    T create(int line, @Nullable NamedCall call, @Nullable S state);
  }

  /// Creates a reader.
  ///
  /// @param ignored the keys to skip, or null if the user has no option to name such keys
  NdjsonTrace(String file, JsonTokens json, TraceSpec spec, @Nullable Set<String> ignored) {
    this.file = file;
    this.json = json;
    this.spec = spec;
    this.ignored = ignored;
  }

  static Trace read(String file, JsonTokens json, TraceSpec spec) {
    return new NdjsonTrace(file, json, spec, null).trace();
  }

  private Trace trace() {
    Trace header = header();
    ValueSchema form = new ValueSchema.RecordOf(new TreeMap<>(spec.variables()));
    Supplier<Value> state = () -> ValueCoercion.fit(form, ValueJson.fromTokens(json));
    List<RecordedStep> steps = new ArrayList<>();
    for (RecordedStep step = next(state, RecordedStep::new);
        step != null;
        step = next(state, RecordedStep::new)) {
      steps.add(step);
    }
    if (!steps.isEmpty() && isBareInit(steps.getFirst())) {
      steps.removeFirst();
    }
    boolean hasStates = new Trace(file, header.line(), header.head(), steps).hasStates();
    OptionalInt loop =
        repeated == null
            ? OptionalInt.empty()
            : OptionalInt.of(repeated.number(steps.size() - (hasStates ? 1 : 0)));
    return new Trace(file, header.line(), header.head(), steps, loop, Trace.Format.NDJSON);
  }

  /// Reads the header, and returns it as a trace without steps.
  Trace header() {
    nextObject();
    int line = json.line();
    Map<String, JsonMember> members =
        JsonMember.read(file, json, name -> HEAD.contains(name) || !isIgnored(name));
    for (JsonMember member : members.values()) {
      if (!HEAD.contains(member.name())) {
        throw member.error(unknown("the header", member.name(), HEAD));
      }
    }
    repeated = members.get(REPEATED);
    return new Trace(file, line, HeadJson.read(members), List.of());
  }

  /// Whether the header, once read, says that the last steps repeat forever.
  boolean loops() {
    return repeated != null;
  }

  private boolean isIgnored(String key) {
    return ignored != null && ignored.contains(key);
  }

  private String unknown(String owner, String key, List<String> known) {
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
  <S, T> @Nullable T next(Supplier<S> states, StepFactory<S, T> steps) {
    if (!nextObject()) {
      return null;
    }
    int line = json.line();
    nullParameters.clear();
    String action = null;
    Map<String, Value> parameters = new LinkedHashMap<>();
    Map<String, JsonTree> skipped = new LinkedHashMap<>();
    S state = null;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      if (!STEP.contains(name) && !isIgnored(name)) {
        throw action == null && state == null && HeadJson.KEYS.contains(name)
            ? new TraceFormatException(file, line, JsonTrace.SECOND_TRACE)
            : new IllegalArgumentException(unknown("a step", name, STEP));
      }
      if (json.nextToken() != JsonToken.VALUE_NULL) {
        switch (name) {
          case "action" -> action = action();
          case "params" -> readParameters(parameters, skipped);
          case "state" -> state = states.get();
          default -> json.skipChildren();
        }
      }
    }
    if (action != null && !skipped.isEmpty()) {
      restoreDeclared(action, skipped, parameters);
    }
    if (action == null && !parameters.isEmpty()) {
      throw new TraceFormatException(file, line, "this step has parameters but no action");
    }
    return steps.create(
        line, action == null ? null : new NamedCall(action, ordered(action, parameters)), state);
  }

  /// Returns the parameters that the last step has given as `null`, which its call leaves out.
  Set<String> nullParameters() {
    return Set.copyOf(nullParameters);
  }

  /// Adds the skipped parameters that the action declares to `parameters`. The action may follow
  /// its parameters in a line, so this cannot be decided while they are read.
  private void restoreDeclared(
      String action, Map<String, JsonTree> skipped, Map<String, Value> parameters) {
    for (String name : spec.parameters().apply(action)) {
      JsonTree value = skipped.get(name);
      if (value != null) {
        parameters.put(
            name,
            value.isInt()
                ? Value.of(value.intValue())
                : Value.of(value.isString() ? value.text() : value.toString()));
      }
    }
  }

  /// Returns the parameters in the order in which the action declares them, whatever their order in
  /// the file.
  private Map<String, Value> ordered(String action, Map<String, Value> parameters) {
    Map<String, Value> rest = new LinkedHashMap<>(parameters);
    Map<String, Value> ordered = new LinkedHashMap<>();
    for (String name : spec.parameters().apply(action)) {
      Value value = rest.remove(name);
      if (value != null) {
        ordered.put(name, value);
      }
    }
    ordered.putAll(rest);
    return ordered;
  }

  private String action() {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw new IllegalArgumentException(
          "expected a string for action, found "
              + JsonSource.brief(JsonTree.read(json).toString()));
    }
    return name("not a valid action name: ", json.text());
  }

  /// Reads the parameters of a step, and puts those with an ignored name into `skipped`.
  private void readParameters(Map<String, Value> parameters, Map<String, JsonTree> skipped) {
    JsonMember.requireObject(json);
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      if (json.nextToken() == JsonToken.VALUE_NULL) {
        nullParameters.add(name);
      } else if (isIgnored(name)) {
        skipped.put(name, JsonTree.read(json));
      } else {
        parameters.put(name("not a valid parameter name: ", name), ValueJson.nullable(json));
      }
    }
  }

  /// Returns `name` after checking that it looks like a TLA+ identifier, and is therefore safe to
  /// quote in messages.
  ///
  /// @param otherwise the beginning of the exception's message if the check fails
  private static String name(String otherwise, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(otherwise + JsonSource.brief(name));
    }
    return name;
  }

  /// Returns a behaviour as NDJSON text. The states are included if `states` is true.
  public static String write(TraceHeader head, ValuePath behaviour, boolean states) {
    StringBuilder text = new StringBuilder();
    ObjectNode first = HeadJson.write(head);
    behaviour.repeated().ifPresent(steps -> first.put(REPEATED, steps));
    text.append(first).append('\n');
    if (states) {
      ObjectNode initial = JsonNodeFactory.instance.objectNode().put("action", NamedCall.INIT);
      text.append(initial.set("state", ValueJson.toJson(behaviour.initial())));
      text.append('\n');
    }
    for (ValuePath.Move move : behaviour.moves()) {
      ObjectNode line = step(move.call());
      if (states) {
        line.set("state", ValueJson.toJson(move.next()));
      }
      text.append(line).append('\n');
    }
    return text.toString();
  }

  /// Returns the steps of a behaviour as JSON objects, without their states.
  public static List<ObjectNode> steps(ValuePath behaviour) {
    return behaviour.moves().stream().map(move -> step(move.call())).toList();
  }

  /// Returns a step's action and parameters as JSON.
  public static ObjectNode step(@Nullable NamedCall call) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    if (call != null) {
      ObjectNode params = line.put("action", call.action()).putObject("params");
      call.parameters().forEach((name, value) -> params.set(name, ValueJson.toJson(value)));
    }
    return line;
  }
}
