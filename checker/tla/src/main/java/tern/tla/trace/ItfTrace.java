package tern.tla.trace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.json.JsonTokens;
import tern.tla.support.Suggestions;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes Apalache's Informal Trace Format (ITF): one JSON object with `vars` and
/// `states`. In an infinite trace, `loop` is the index of the state to which the trace returns
/// after its last state.
///
/// Tern writes its trace header into the top-level `#meta`, and the action that led to a state into
/// that state's `#meta`. In files from other tools, `#meta` may hold anything, so only a known
/// action counts there. The field `params` lists the names of constants, which are ignored when a
/// state is read.
public final class ItfTrace {
  private static final String META = "#meta";
  private static final String PARAMS = "params";
  private static final String LOOP = "loop";
  private static final List<String> KEYS = List.of(META, PARAMS, "vars", "states", LOOP);
  private static final String DESCRIPTION = "https://apalache-mc.org/docs/adr/015adr-trace.html";
  private static final Pattern CALL = Pattern.compile("(?s)(.+?)\\((.*)\\)");
  private static final Pattern NUMBER = Pattern.compile("r?(-?\\d{1,9})");

  private final String file;
  private final TraceSpec spec;
  private final Set<String> constants;
  private final JsonTokens json;
  private final List<RecordedStep> steps = new ArrayList<>();
  private int line = 1;
  private TraceHeader head = TraceHeader.UNKNOWN;
  private @Nullable JsonMember loop;

  private ItfTrace(String file, TraceSpec spec, Set<String> constants, JsonTokens json) {
    this.file = file;
    this.spec = spec;
    this.constants = constants;
    this.json = json;
  }

  static Trace read(String file, JsonSource source, TraceSpec spec) {
    Set<String> constants =
        source.has("\"" + PARAMS + "\"") ? source.read(json -> constants(file, json)) : Set.of();
    return source.read(json -> new ItfTrace(file, spec, constants, json).trace());
  }

  /// Returns the names in the trace's `params` field. These are constants, which the initial state
  /// lists together with the variables. Reading them takes a separate pass, since `params` may
  /// follow the states.
  private static Set<String> constants(String file, JsonTokens json) {
    start(json);
    JsonMember params = JsonMember.read(file, json, PARAMS::equals).get(PARAMS);
    return params == null ? Set.of() : new HashSet<>(params.texts("a constant", PARAMS));
  }

  /// Moves to the first object of a trace.
  static void start(JsonTokens json) {
    while (json.nextToken() == JsonToken.START_ARRAY) {
      // The trace may be in an array.
    }
    JsonMember.requireObject(json);
  }

  private Trace trace() {
    start(json);
    boolean found = false;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      Optional<String> typo = Suggestions.misspelt(name, KEYS);
      if (typo.isPresent()) {
        throw new IllegalArgumentException(JsonMember.unknown("ITF", name, List.of(typo.get())));
      }
      int place = json.line();
      JsonToken token = json.nextToken();
      switch (name) {
        case "states" -> {
          found = true;
          states();
        }
        case META -> meta(token);
        case LOOP -> loop = new JsonMember(file, place, name, JsonTree.read(json));
        default -> json.skipChildren();
      }
    }
    requireEnd();
    if (!found) {
      throw new TraceFormatException(
          file, 1, "this JSON is not a trace: expected an object with \"states\" (ITF)");
    }
    if (head.equals(TraceHeader.UNKNOWN)) {
      steps.replaceAll(ToolVariables::withAction);
      steps.replaceAll(it ->
          it.call() == null || spec.isAction(it.call().action())
              ? it
              : new RecordedStep(it.line(), null, it.state()));
    }
    Trace trace = new Trace(file, line, head, steps);
    return loop == null || loop.value().isNull() || steps.isEmpty()
        ? ToolVariables.withLoop(trace)
        : LoopClosing.close(trace, loop.number(steps.size() - 1), loop.line(), null);
  }

  private void requireEnd() {
    JsonToken token = json.nextToken();
    while (token == JsonToken.END_ARRAY) {
      token = json.nextToken();
    }
    if (token != null) {
      throw new IllegalArgumentException(JsonTrace.SECOND_TRACE);
    }
  }

  private void meta(@Nullable JsonToken token) {
    line = json.line();
    if (token != JsonToken.START_OBJECT) {
      json.skipChildren();
      return;
    }
    Map<String, JsonMember> members =
        JsonMember.read(
            file,
            json,
            name ->
                HeadJson.KEYS.contains(name)
                    || Suggestions.misspelt(name, HeadJson.KEYS).isPresent());
    if (members.containsKey(HeadJson.FORMAT)) {
      for (JsonMember member : members.values()) {
        if (!HeadJson.KEYS.contains(member.name())) {
          throw member.error(JsonMember.unknown(META, member.name(), HeadJson.KEYS));
        }
      }
      head = HeadJson.read(members);
    }
  }

  private void states() {
    if (json.currentToken() != JsonToken.START_ARRAY) {
      throw new IllegalArgumentException("expected a list of states");
    }
    while (json.nextToken() != JsonToken.END_ARRAY) {
      int place = json.line();
      List<JsonTree> meta = new ArrayList<>();
      Value state = state(json, spec, constants, meta::add);
      JsonTree action =
          meta.isEmpty() || steps.isEmpty() ? null : meta.getLast().members().get("action");
      steps.add(
          new RecordedStep(
              place, action != null && action.isString() ? call(action.text()) : null, state));
    }
  }

  /// Parses the text of a [NamedCall]. Its strings have no quotes, so the parameters are separated
  /// only if the spec names them.
  private @Nullable NamedCall call(String text) {
    Matcher call = CALL.matcher(text);
    if (!call.matches()) {
      return text.equals("null") ? null : new NamedCall(text);
    }
    if (spec.parameters().apply(call.group(1)).isEmpty()) {
      return spec.call(call.group(1), List.of(Value.of(call.group(2))));
    }
    List<Value> values = new ArrayList<>();
    for (String part : call.group(2).split(", ?", -1)) {
      Matcher number = NUMBER.matcher(part);
      values.add(number.matches() ? Value.of(Integer.parseInt(number.group(1))) : Value.of(part));
    }
    return spec.call(call.group(1), values);
  }

  /// Reads the state at the current token. Skips the fields named in `others`, the metadata fields
  /// that begin with `#`, and the step counter ([TraceSpec#COUNTER]).
  ///
  /// @param meta receives the state's `#meta`
  static Value state(JsonTokens json, TraceSpec spec, Set<String> others, Consumer<JsonTree> meta) {
    JsonMember.requireObject(json);
    Map<String, Value> variables = new TreeMap<>();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      json.nextToken();
      if (name.equals(META)) {
        meta.accept(JsonTree.read(json));
      } else if (name.startsWith("#") || others.contains(name) || name.equals(TraceSpec.COUNTER)) {
        json.skipChildren();
      } else {
        ValueSchema form = spec.form(name);
        Value value =
            form instanceof ValueSchema.Atom ? ValueJson.lenient(json) : ValueJson.fromTokens(json);
        variables.put(name, ValueCoercion.fit(form, value));
      }
    }
    return Value.record(variables);
  }

  /// Returns a behaviour as ITF text, with one line for each state.
  ///
  /// @param text formats the action of a step
  public static String write(
      TraceHeader head,
      ValuePath behaviour,
      Map<String, ValueSchema> spec,
      Function<NamedCall, String> text) {
    ObjectNode meta = HeadJson.write(head);
    meta.put("format", "ITF").put("format-description", DESCRIPTION);
    ArrayNode variables = JsonNodeFactory.instance.arrayNode();
    SortedMap<String, ValueSchema> sorted = new TreeMap<>(spec);
    sorted.keySet().forEach(variables::add);
    List<String> states = new ArrayList<>();
    states.add(state(0, NamedCall.INIT, behaviour.initial(), sorted).toString());
    for (ValuePath.Move move : behaviour.moves()) {
      String action = move.call() == null ? "null" : text.apply(move.call());
      states.add(state(states.size(), action, move.next(), sorted).toString());
    }
    // The behaviour loops back to the state whose index is the length of its stem.
    boolean loops = behaviour.repeated().isPresent() && behaviour.whyNotRepeated().isEmpty();
    if (loops && behaviour.stem() < behaviour.moves().size()) {
      states.removeLast(); // it repeats the first state of the loop
    }
    return "{\n\"%s\":%s,\n\"vars\":%s,\n\"states\":[\n%s\n]%s}\n"
        .formatted(
            META,
            meta,
            variables,
            String.join(",\n", states),
            loops ? ",\n\"%s\":%s".formatted(LOOP, behaviour.stem()) : "");
  }

  private static ObjectNode state(
      int index, String action, Value state, SortedMap<String, ValueSchema> variables) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putObject(META).put("index", index).put("action", action);
    variables.forEach(
        (variable, form) -> json.set(variable, ItfValue.of(form, Fields.field(state, variable))));
    return json;
  }
}
