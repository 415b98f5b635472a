package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import tern.checker.value.Value;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes Apalache's Informal Trace Format (ITF): one JSON object with `vars` and `states`. In an
/// infinite trace, `loop` is the index of the state to which the trace returns after its last
/// state.
///
/// Tern writes its trace header into the top-level `#meta`, and the action that led to a state into
/// that state's `#meta`. [ItfReader] reads the format.
public final class ItfTrace {
  static final String META = "#meta";
  static final String LOOP = "loop";

  /// The text in place of an action that is unknown.
  static final String UNKNOWN_ACTION = "null";

  private static final String DESCRIPTION = "https://apalache-mc.org/docs/adr/015adr-trace.html";

  private ItfTrace() {}

  /// Returns a behaviour as ITF text, with one line for each state.
  ///
  /// @param text formats the action of a step
  public static String write(
      TraceHeader head,
      ValuePath behaviour,
      Map<String, ValueSchema> schemas,
      Function<NamedCall, String> text) {
    ObjectNode meta = HeadJson.write(head);
    meta.put("format", "ITF").put("format-description", DESCRIPTION);
    ArrayNode variables = JsonNodeFactory.instance.arrayNode();
    SortedMap<String, ValueSchema> sorted = new TreeMap<>(schemas);
    sorted.keySet().forEach(variables::add);
    List<String> states = new ArrayList<>();
    states.add(state(0, NamedCall.INIT, behaviour.initial(), sorted).toString());
    for (ValuePath.Move move : behaviour.moves()) {
      String action = move.call() == null ? UNKNOWN_ACTION : text.apply(move.call());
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
    variables.forEach((variable, schema) ->
        json.set(variable, ItfValue.of(schema, Fields.field(state, variable))));
    return json;
  }
}
