package tern.tla.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// Reads the output of TLC's `-dumpTrace json`: the numbered states, and the steps between them.
///
/// ```text
/// {"action": [[[1, {...}], {"name": "ExportDir", ...}, [2, {...}]], ...],
///  "state": [[1, {...}], [2, {...}], ...]}
/// ```
///
/// Newer versions put this object under the key `counterexample`. In this format, sets are lists
/// and the keys of functions are strings. If the last step leads back to an earlier state, the
/// steps from that state on repeat forever.
final class TlcJsonTrace {
  private static final int MAX_STATES = 999_999_999;

  private final String file;
  private final JsonTokens json;
  private final TraceSpec spec;
  private final TreeMap<Integer, RecordedStep> states = new TreeMap<>();

  /// The actions of the steps that lead forwards, by the number of the state that they lead to.
  private final Map<Integer, NamedCall> calls = new HashMap<>();

  private @Nullable Loop loop;

  /// The step that leads back to an earlier state.
  ///
  /// @param from the number of its first state, from 1
  /// @param to the number of the state that it leads to
  /// @param call its action; null if that is unknown
  private record Loop(int from, int to, int line, @Nullable NamedCall call) {}

  private TlcJsonTrace(String file, JsonTokens json, TraceSpec spec) {
    this.file = file;
    this.json = json;
    this.spec = spec;
  }

  static Trace read(String file, JsonTokens json, TraceSpec spec) {
    TlcJsonTrace trace = new TlcJsonTrace(file, json, spec);
    JsonTrace.enterFirstObject(json);
    trace.object();
    return trace.trace();
  }

  private void object() {
    JsonMember.requireObject(json);
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      json.nextToken();
      switch (name) {
        case "counterexample" -> object();
        case "state" -> each(this::state);
        case "action" -> each(this::action);
        default -> json.skipChildren();
      }
    }
  }

  /// Reads a list of lists, and calls `element` at the first token inside each of them.
  private void each(Runnable element) {
    require(JsonToken.START_ARRAY, "a list");
    while (json.nextToken() != JsonToken.END_ARRAY) {
      require(JsonToken.START_ARRAY, "a list");
      json.nextToken();
      element.run();
      require(JsonToken.END_ARRAY, "the end of a list");
    }
  }

  private void require(JsonToken token, String what) {
    if (json.currentToken() != token) {
      throw new IllegalArgumentException("expected " + what + " at this point of TLC's JSON trace");
    }
  }

  /// Reads a numbered state: `1, {...}`.
  private void state() {
    int line = json.line();
    int number = number();
    json.nextToken();
    Value state = ItfState.read(json, spec, Set.of()).variables();
    states.put(number, new RecordedStep(line, null, state));
    json.nextToken();
  }

  /// Reads a step: `[1, {...}], {"name": ...}, [2, {...}]`.
  private void action() {
    int line = json.line();
    int from = stateNumber();
    NamedCall call = call();
    int to = stateNumber();
    if (to <= from) {
      loop = new Loop(from, to, line, call);
    } else if (call != null) {
      calls.put(to, call);
    }
  }

  /// Reads the numbered state `[1, {...}]` at the start or the end of a step, and returns only its
  /// number.
  private int stateNumber() {
    require(JsonToken.START_ARRAY, "a numbered state");
    json.nextToken();
    int number = number();
    json.nextToken();
    json.skipChildren();
    json.nextToken();
    require(JsonToken.END_ARRAY, "the end of a numbered state");
    json.nextToken();
    return number;
  }

  private int number() {
    require(JsonToken.VALUE_NUMBER_INT, "the number of a state");
    return new JsonMember(file, json.line(), "the number of a state", JsonTree.read(json))
        .number(MAX_STATES);
  }

  /// Reads an action. Its parameters are left out unless they are all atoms, since a list may stand
  /// for a set or a sequence.
  private @Nullable NamedCall call() {
    var members = JsonMember.read(file, json, Set.of("name", "parameters", "context")::contains);
    json.nextToken();
    JsonMember name = members.get("name");
    String action = name == null ? null : name.text();
    if (action == null || !spec.isAction(action)) {
      return null;
    }
    JsonMember names = members.get("parameters");
    JsonMember context = members.get("context");
    if (names == null || context == null) {
      return new NamedCall(action);
    }
    List<Value> values = new ArrayList<>();
    for (String parameter : names.texts("a parameter", "parameters")) {
      JsonTree value = context.value().members().get(parameter);
      if (value == null || value.isArray() || value.isObject()) {
        return new NamedCall(action);
      }
      values.add(atom(value));
    }
    return spec.call(action, values);
  }

  private static Value atom(JsonTree json) {
    if (json.isInt()) {
      return Value.of(json.intValue());
    }
    return json.isString() ? Value.of(json.text()) : Value.of(json.toString().equals("true"));
  }

  private Trace trace() {
    List<RecordedStep> steps = new ArrayList<>();
    states.forEach((number, step) -> {
      if (number != steps.size() + 1) {
        throw new TraceFormatException(
            file, step.line(), "expected state " + (steps.size() + 1) + ", found state " + number);
      }
      steps.add(new RecordedStep(step.line(), calls.get(number), step.state()));
    });
    Trace trace = new Trace(file, 1, TraceHeader.UNKNOWN, steps);
    if (loop != null && loop.to() >= 1 && loop.from() == steps.size()) {
      trace = LoopClosing.close(trace, loop.to() - 1, loop.line(), loop.call());
    }
    return new Trace(file, 1, trace.head(), trace.steps(), trace.repeated(), Trace.Format.TLC_JSON);
  }
}
