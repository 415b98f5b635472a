package tern.tla.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.json.JsonTokens;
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

  private final String file;
  private final JsonTokens json;
  private final TraceSpec spec;
  private final List<Step> steps = new ArrayList<>();

  private NdjsonTrace(String file, JsonTokens json, TraceSpec spec) {
    this.file = file;
    this.json = json;
    this.spec = spec;
  }

  static Trace read(String file, JsonTokens json, TraceSpec spec) {
    return new NdjsonTrace(file, json, spec).trace();
  }

  private Trace trace() {
    nextObject();
    int line = json.line();
    Map<String, JsonMember> members = JsonMember.read(file, json, _ -> true);
    for (JsonMember member : members.values()) {
      if (!HEAD.contains(member.name())) {
        throw member.error(JsonMember.unknown("the header", member.name(), HEAD));
      }
    }
    TraceHead head = HeadJson.read(members);
    while (nextObject()) {
      steps.add(step());
    }
    if (!steps.isEmpty() && isBareInit(steps.getFirst())) {
      steps.removeFirst();
    }
    Trace trace = new Trace(file, line, head, steps);
    JsonMember repeated = members.get(REPEATED);
    return repeated == null
        ? trace
        : new Trace(
            file,
            line,
            head,
            steps,
            OptionalInt.of(repeated.number(trace.hasStates() ? steps.size() - 1 : steps.size())));
  }

  /// Whether a step has the action `Init` but no state. A trace begins with such a step if its
  /// states have been stripped.
  private static boolean isBareInit(Step step) {
    return step.state() == null && step.call() != null && step.call().action().equals(Call.INIT);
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

  private Step step() {
    int line = json.line();
    String action = null;
    Map<String, Value> parameters = Map.of();
    Value state = null;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      if (action == null && state == null && HeadJson.KEYS.contains(name)) {
        throw new BadTrace(file, line, JsonTrace.SECOND_TRACE);
      }
      if (!STEP.contains(name)) {
        throw new IllegalArgumentException(JsonMember.unknown("a step", name, STEP));
      }
      json.nextToken();
      switch (name) {
        case "action" -> action = action();
        case "params" -> parameters = parameters();
        default -> state = ValueJson.fromTokens(json);
      }
    }
    if (action == null && !parameters.isEmpty()) {
      throw new BadTrace(file, line, "this step has parameters but no action");
    }
    return new Step(
        line, action == null ? null : new Call(action, ordered(action, parameters)), state);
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

  private @Nullable String action() {
    if (json.currentToken() == JsonToken.VALUE_NULL) {
      return null;
    }
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw new IllegalArgumentException(
          "expected a string for action, found "
              + JsonSource.brief(JsonTree.read(json).toString()));
    }
    return name("not a valid action name: ", json.text());
  }

  private Map<String, Value> parameters() {
    JsonMember.requireObject(json);
    Map<String, Value> parameters = new LinkedHashMap<>();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = name("not a valid parameter name: ", json.text());
      json.nextToken();
      parameters.put(name, ValueJson.fromTokens(json));
    }
    return parameters;
  }

  /// Returns `name` after checking that it looks like a TLA+ identifier, and is therefore safe to
  /// quote in messages.
  ///
  /// @param otherwise the beginning of the exception's message if the check fails
  private static String name(String otherwise, String name) {
    if (!name.matches("\\w{1,100}")) {
      throw new IllegalArgumentException(otherwise + JsonSource.brief(name));
    }
    return name;
  }

  /// Returns a behaviour as NDJSON text. The states are included if `states` is true.
  public static String write(TraceHead head, Behaviour behaviour, boolean states) {
    StringBuilder text = new StringBuilder();
    ObjectNode first = HeadJson.write(head);
    behaviour.repeated().ifPresent(steps -> first.put(REPEATED, steps));
    text.append(first).append('\n');
    if (states) {
      ObjectNode initial = JsonNodeFactory.instance.objectNode().put("action", Call.INIT);
      text.append(initial.set("state", ValueJson.toJson(behaviour.initial())));
      text.append('\n');
    }
    for (Behaviour.Move move : behaviour.moves()) {
      ObjectNode line = step(move);
      if (states) {
        line.set("state", ValueJson.toJson(move.next()));
      }
      text.append(line).append('\n');
    }
    return text.toString();
  }

  /// Returns the steps of a behaviour as JSON objects, without their states.
  public static List<ObjectNode> steps(Behaviour behaviour) {
    return behaviour.moves().stream().map(NdjsonTrace::step).toList();
  }

  private static ObjectNode step(Behaviour.Move move) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    Call call = move.call();
    if (call != null) {
      ObjectNode params = line.put("action", call.action()).putObject("params");
      call.parameters().forEach((name, value) -> params.set(name, ValueJson.toJson(value)));
    }
    return line;
  }
}
