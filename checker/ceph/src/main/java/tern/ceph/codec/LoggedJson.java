package tern.ceph.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.support.Excerpt;
import tools.jackson.databind.JsonNode;

/// Reads the JSON of a log, without knowledge of the types that it stands for.
final class LoggedJson {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}");

  private LoggedJson() {}

  /// A key of a map or a position in a sequence, as the log writes it, with its value.
  record Entry(Value key, JsonNode json) {
    String step() {
      return "[" + key + "]";
    }
  }

  /// Returns the elements of an array, with consecutive keys that begin with `first`.
  static List<Entry> numbered(JsonNode array, int first) {
    return IntStream.range(0, array.size())
        .mapToObj(i -> new Entry(Value.of(first + i), array.get(i)))
        .toList();
  }

  /// Returns the entries of an object, or of ITF's `#map`.
  static List<Entry> entries(JsonNode json) {
    var entries = new ArrayList<Entry>();
    if (json.size() == 1 && json.path("#map").isArray()) {
      for (var pair : json.get("#map")) {
        if (!pair.isArray() || pair.size() != 2) {
          throw expected("a pair of key and value", pair);
        }
        entries.add(new Entry(value(pair.get(0)), pair.get(1)));
      }
    } else {
      keys(json).forEach(name -> entries.add(new Entry(Value.of(name), json.get(name))));
    }
    return entries;
  }

  /// Returns the keys of an object. An empty array counts as an empty object, as in TLA+.
  static Collection<String> keys(JsonNode json) {
    if (!json.isObject() && !(json.isArray() && json.isEmpty())) {
      throw expected("an object", json);
    }
    return json.propertyNames();
  }

  /// Converts a numeric string to a number, because the keys of a JSON object are strings.
  static Value number(Value key) {
    return key instanceof Str name && NUMBER.matcher(name.text()).matches()
        ? Value.of(Integer.parseInt(name.text()))
        : key;
  }

  static Value value(JsonNode json) {
    try {
      return ValueJson.fromJson(json);
    } catch (IllegalArgumentException e) {
      throw new CodecException(String.valueOf(e.getMessage()));
    }
  }

  /// Returns logged JSON as a value to print, even if it contains nulls or skipped fields.
  static Value shown(JsonNode json) {
    try {
      return value(json);
    } catch (CodecException _) {
      return Value.of(json.toString());
    }
  }

  static CodecException expected(String what, JsonNode found) {
    return new CodecException("expected " + what + ", found " + Excerpt.of(found.toString()));
  }
}
