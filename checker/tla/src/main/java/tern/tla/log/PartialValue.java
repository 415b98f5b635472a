package tern.tla.log;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.trace.Fields;
import tools.jackson.databind.JsonNode;

/// Reads a logged value in the form of the spec's value, since a spec declares no types. An array
/// is a set or a whole sequence, and an object gives some keys of a function. ITF's tagged objects,
/// such as `#map`, are whole values.
///
/// @param ignored the keys to skip if the spec's value lacks them
record PartialValue(Set<String> ignored, Keys keys) {
  /// The keys of a function that an object must give.
  enum Keys {
    SOME,
    ALL
  }

  /// Returns the logged value, with the parts that it omits taken from `actual`. Throws
  /// [IllegalArgumentException] if the JSON is no TLA+ value.
  Value complete(JsonNode json, Value actual) {
    if (json.isNull()) {
      return actual;
    }
    if (json.isArray() && actual instanceof SetOf set) {
      return Value.set(json.valueStream().map(it -> element(it, set)).toList());
    }
    if (!json.isContainer()
        || !Fields.isFunction(actual)
        || json.propertyNames().stream().anyMatch(it -> it.startsWith("#"))) {
      return ValueJson.fromJson(json);
    }
    var known = Fields.mappings(actual);
    var logged = new TreeMap<>(json.isArray() || keys == Keys.ALL ? Map.of() : known);
    int first = known.containsKey(Value.of(0)) ? 0 : 1;
    for (int i = 0; json.isArray() && i < json.size(); i++) {
      put(logged, Value.of(first + i), json.get(i), known);
    }
    for (var field : json.properties()) {
      var key = key(field.getKey(), known.keySet());
      if (known.containsKey(key)
          || !(field.getValue().isNull() || ignored.contains(field.getKey()))) {
        put(logged, key, field.getValue(), known);
      }
    }
    return Value.function(logged);
  }

  private void put(Map<Value, Value> logged, Value key, JsonNode json, Map<Value, Value> known) {
    var actual = known.get(key);
    logged.put(key, actual == null ? ValueJson.fromJson(json) : complete(json, actual));
  }

  /// Returns the key that a name stands for, such as the number 1 for `"1"`.
  private static Value key(String name, Set<Value> domain) {
    Value text = new Str(name);
    return domain.contains(text)
        ? text
        : domain.stream().filter(it -> it.toString().equals(name)).findFirst().orElse(text);
  }

  /// Returns the element of `set` that the JSON gives in full, or else the JSON's own value.
  private Value element(JsonNode json, SetOf set) {
    var plain = ValueJson.fromJson(json);
    return set.contains(plain) || !json.isContainer()
        ? plain
        : set.elements().stream()
            .filter(it -> new PartialValue(ignored, Keys.ALL).complete(json, it).equals(it))
            .findFirst()
            .orElse(plain);
  }
}
