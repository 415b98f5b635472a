package tern.tla.trace;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tern.checker.value.Value;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// A completely parsed JSON value.
///
/// @param kind its first token
/// @param text the text of that token
/// @param elements its elements, if it is an array
/// @param members its members, if it is an object
record JsonTree(
    JsonToken kind, String text, List<JsonTree> elements, Map<String, JsonTree> members) {
  /// Reads the value that begins at the current token.
  static JsonTree read(JsonTokens json) {
    var tree =
        new JsonTree(json.currentToken(), json.text(), new ArrayList<>(), new LinkedHashMap<>());
    while (tree.isArray() && json.nextToken() != JsonToken.END_ARRAY) {
      tree.elements.add(read(json));
    }
    while (tree.isObject() && json.nextToken() == JsonToken.PROPERTY_NAME) {
      var name = json.text();
      json.nextToken();
      tree.members.put(name, read(json));
    }
    return tree;
  }

  boolean isArray() {
    return kind == JsonToken.START_ARRAY;
  }

  boolean isObject() {
    return kind == JsonToken.START_OBJECT;
  }

  boolean isString() {
    return kind == JsonToken.VALUE_STRING;
  }

  boolean isNull() {
    return kind == JsonToken.VALUE_NULL;
  }

  /// Whether this value is an integer that is written with at most nine characters. Such an integer
  /// always fits in an `int`.
  boolean isInt() {
    return kind == JsonToken.VALUE_NUMBER_INT && text.length() < 10;
  }

  int intValue() {
    return Integer.parseInt(text);
  }

  /// Returns this value on one line, for error messages.
  @Override
  public String toString() {
    return switch (kind) {
      case START_ARRAY -> elements.stream().map(JsonTree::toString).collect(joining(",", "[", "]"));
      case START_OBJECT ->
          members.entrySet().stream()
              .map(it -> Value.of(it.getKey()) + ":" + it.getValue())
              .collect(joining(",", "{", "}"));
      case VALUE_STRING -> Value.of(text).toString();
      default -> String.valueOf(text);
    };
  }
}
