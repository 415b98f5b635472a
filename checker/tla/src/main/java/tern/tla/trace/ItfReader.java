package tern.tla.trace;

import static tern.tla.trace.ItfTrace.LOOP;
import static tern.tla.trace.ItfTrace.META;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.support.Suggestions;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// Reads a trace in [ITF][ItfTrace].
///
/// In files from other tools, `#meta` may hold anything, so only a known action counts there. The
/// field `params` lists the names of constants, which are ignored when a state is read.
final class ItfReader {
  private static final String PARAMS = "params";
  private static final List<String> KEYS = List.of(META, PARAMS, "vars", "states", LOOP);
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

  private ItfReader(String file, TraceSpec spec, Set<String> constants, JsonTokens json) {
    this.file = file;
    this.spec = spec;
    this.constants = constants;
    this.json = json;
  }

  static Trace read(String file, JsonSource source, TraceSpec spec) {
    Set<String> constants =
        source.has("\"" + PARAMS + "\"") ? source.read(json -> constants(file, json)) : Set.of();
    return source.read(json -> new ItfReader(file, spec, constants, json).trace());
  }

  /// Returns the names in the trace's `params` field. These are constants, which the initial state
  /// lists together with the variables. Reading them takes a separate pass, since `params` may
  /// follow the states.
  private static Set<String> constants(String file, JsonTokens json) {
    JsonTrace.enterFirstObject(json);
    JsonMember params = JsonMember.read(file, json, PARAMS::equals).get(PARAMS);
    return params == null ? Set.of() : new HashSet<>(params.texts("a constant", PARAMS));
  }

  private Trace trace() {
    JsonTrace.enterFirstObject(json);
    boolean hasStates = false;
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
          hasStates = true;
          states();
        }
        case META -> meta(token);
        case LOOP -> loop = new JsonMember(file, place, name, JsonTree.read(json));
        default -> json.skipChildren();
      }
    }
    requireEnd();
    if (!hasStates) {
      throw new TraceFormatException(
          file, 1, "this JSON is not a trace: expected an object with \"states\" (ITF)");
    }
    if (head.equals(TraceHeader.UNKNOWN)) {
      steps.replaceAll(ToolVariables::withModelValues);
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
      ItfState state = ItfState.read(json, spec, constants);
      String action = steps.isEmpty() ? null : state.action();
      steps.add(new RecordedStep(place, action == null ? null : call(action), state.variables()));
    }
  }

  /// Parses the text of a [NamedCall]. Its strings have no quotes, so the parameters are separated
  /// only if the spec names them.
  private @Nullable NamedCall call(String text) {
    Matcher call = CALL.matcher(text);
    if (!call.matches()) {
      return text.equals(ItfTrace.UNKNOWN_ACTION) ? null : new NamedCall(text);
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
}
