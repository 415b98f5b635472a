package tern.tla.trace;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// A state as ITF and TLC's JSON write it.
///
/// @param variables a record of the spec's variables
/// @param action the text of the action in the state's `#meta`; null if it has none
record ItfState(Value variables, @Nullable String action) {
  /// Reads the state at the current token. Skips the fields named in `constants`, the metadata
  /// fields that begin with `#`, and the step counter ([TraceSpec#COUNTER]).
  static ItfState read(JsonTokens json, TraceSpec spec, Set<String> constants) {
    JsonMember.requireObject(json);
    Map<String, Value> variables = new TreeMap<>();
    JsonTree action = null;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      json.nextToken();
      if (name.equals(ItfTrace.META)) {
        action = JsonTree.read(json).members().get("action");
      } else if (name.startsWith("#")
          || constants.contains(name)
          || name.equals(TraceSpec.COUNTER)) {
        json.skipChildren();
      } else {
        ValueSchema schema = spec.schema(name);
        Value value =
            schema instanceof ValueSchema.Atom
                ? ValueJson.fromTokensWithUnsupported(json)
                : ValueJson.fromTokens(json);
        variables.put(name, ValueCoercion.fit(schema, value));
      }
    }
    return new ItfState(
        Value.record(variables), action != null && action.isString() ? action.text() : null);
  }
}
