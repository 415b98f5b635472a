package tern.tla.log;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.json.JacksonTokens;
import tern.tla.trace.Fields;
import tern.tla.trace.ValueReader;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.JsonNode;

/// Reads a logged value in the form of the spec's value, since a spec declares no types. An array
/// is a set or a whole sequence, and an object gives some keys of a function. ITF's tagged objects,
/// such as `#map`, are whole values.
///
/// @param ignored the keys to skip if the spec's value lacks them
public record PartialValue(Set<String> ignored, Keys keys) {
  /// The keys of a function that an object must give. With `ALL`, a set has no duplicates either.
  public enum Keys {
    SOME,
    ALL
  }

  /// Whether `recorded` is the whole of `actual`, as read from JSON that has lists for sets and
  /// strings for keys.
  public static boolean isJsonOf(Value recorded, Value actual) {
    var whole = new PartialValue(Set.of(), Keys.ALL);
    return whole.complete(ValueJson.toJson(recorded), actual).equals(actual);
  }

  /// Returns the state `actual` with the variables that a log gives in place of its own.
  Value completeState(JsonNode state, Value actual) {
    var variables = Fields.mappings(actual);
    for (var it : state.properties()) {
      variables.computeIfPresent(new Str(it.getKey()), (name, own) -> complete(it.getValue(), own));
    }
    return Value.function(variables);
  }

  /// Returns the logged value, with the parts that it omits taken from `actual`. Throws
  /// [IllegalArgumentException] if the JSON is no TLA+ value.
  Value complete(JsonNode json, Value actual) {
    if (json.isNull()) {
      return actual;
    }
    if (json.isArray() && actual instanceof SetOf set) {
      var elements = elements(json, set);
      return keys == Keys.ALL && elements.size() < json.size() ? plain(json) : elements;
    }
    if (!json.isContainer()
        || !Fields.isFunction(actual)
        || json.propertyNames().stream().anyMatch(it -> it.startsWith("#"))) {
      return plain(json);
    }
    var known = Fields.mappings(actual);
    var logged = new TreeMap<>(json.isArray() || keys == Keys.ALL ? Map.of() : known);
    int first = known.containsKey(Value.of(0)) ? 0 : 1; // an array may also stand for 0..n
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
    logged.put(key, actual == null ? plain(json) : complete(json, actual));
  }

  /// Reads JSON that has no counterpart in the spec's value, so that `null` can match nothing.
  private static Value plain(JsonNode json) {
    try (var parser = json.traverse(ObjectReadContext.empty())) {
      parser.nextToken();
      return ValueJson.fromTokensWithNull(new JacksonTokens(parser));
    }
  }

  /// Returns the key that a name stands for, such as the number 1 for `"1"`.
  private static Value key(String name, Set<Value> domain) {
    Value text = new Str(name);
    try {
      var key = domain.contains(text) ? text : ValueReader.parse(name);
      return domain.contains(key) ? key : text;
    } catch (ValueReader.BadText ignored) {
      return text;
    }
  }

  /// Returns the set of those elements of `set` that an array gives in full, and of the array's
  /// other values.
  private SetOf elements(JsonNode array, SetOf set) {
    var whole = new PartialValue(ignored, Keys.ALL);
    var byAtoms = new HashMap<Set<Value>, List<Value>>();
    var elements = new ArrayList<Value>();
    for (var json : array) {
      var plain = ValueJson.fromJson(json);
      if (set.contains(plain) || !json.isContainer()) {
        elements.add(plain);
        continue;
      }
      if (byAtoms.isEmpty()) {
        byAtoms.putAll(set.elements().stream().collect(groupingBy(this::atoms)));
      }
      var similar = byAtoms.getOrDefault(atoms(plain), List.of()).stream();
      elements.add(
          similar.filter(it -> whole.complete(json, it).equals(it)).findFirst().orElse(plain));
    }
    return SetOf.of(elements);
  }

  /// Returns the strings, numbers and booleans in a value, apart from its keys. They are the same
  /// however JSON writes the value.
  private Set<Value> atoms(Value value) {
    var atoms = new HashSet<Value>();
    switch (value) {
      case SetOf set -> set.elements().forEach(it -> atoms.addAll(atoms(it)));
      case Tuple tuple -> tuple.elements().forEach(it -> atoms.addAll(atoms(it)));
      case Fn function -> {
        for (int i = 0; i < function.size(); i++) {
          if (!(function.keys().get(i) instanceof Str name && ignored.contains(name.text()))) {
            atoms.addAll(atoms(function.values().get(i)));
          }
        }
      }
      default -> atoms.add(value);
    }
    return atoms;
  }
}
