package tern.tla.trace;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.support.Suggestions;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// A member of a JSON object in a trace, with its file and line for error messages.
record JsonMember(String file, int line, String name, JsonTree value) {

  /// Reads the object at the current token, and returns the members whose names `wanted` accepts.
  static Map<String, JsonMember> read(String file, JsonTokens json, Predicate<String> wanted) {
    requireObject(json);
    Map<String, JsonMember> members = new LinkedHashMap<>();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      int line = json.line();
      json.nextToken();
      if (wanted.test(name)) {
        members.put(name, new JsonMember(file, line, name, JsonTree.read(json)));
      } else {
        json.skipChildren();
      }
    }
    return members;
  }

  /// Throws an [IllegalArgumentException] unless an object begins at the current token.
  static void requireObject(JsonTokens json) {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      throw new IllegalArgumentException(
          "expected an object, found " + JsonSource.brief(JsonTree.read(json).toString()));
    }
  }

  /// Returns the error message for an unknown key in a JSON object.
  ///
  /// @param owner a description of that object
  /// @param name the unknown key
  /// @param known the valid keys
  static String unknown(String owner, String name, Collection<String> known) {
    String hint =
        Suggestions.suggestionOr(name, known, "; valid keys: " + String.join(", ", known));
    return "%s has no key %s%s".formatted(owner, JsonSource.brief(name), hint);
  }

  TraceFormatException error(String message) {
    return new TraceFormatException(file, line, message);
  }

  /// Returns the value as a string, or null if it is JSON's null.
  @Nullable String text() {
    return value.isNull() ? null : text(value, name);
  }

  /// Returns the value as a string of any length and any characters, or null if it is JSON's null.
  @Nullable String anyText() {
    if (!value.isNull() && !value.isString()) {
      throw error("expected a string for " + name + ", found " + brief(value));
    }
    return value.isNull() ? null : value.text();
  }

  /// Returns this member's value as a list of strings.
  ///
  /// @param what a description of one element, for error messages
  /// @param all the same description in the plural
  List<String> texts(String what, String all) {
    if (!value.isArray()) {
      throw error("expected a list of " + all + ", found " + brief(value));
    }
    return value.elements().stream().map(element -> text(element, what)).toList();
  }

  /// Returns the value as an integer, which must be between 0 and `most`.
  int number(int most) {
    if (!value.isInt() || value.intValue() < 0 || value.intValue() > most) {
      throw error(
          "%s: expected a number from 0 to %s, found %s".formatted(name, most, brief(value)));
    }
    return value.intValue();
  }

  private String text(JsonTree text, String what) {
    if (!text.isString()) {
      throw error("expected a string for " + what + ", found " + brief(text));
    }
    return plain(text.text(), what);
  }

  /// Returns `text` after checking that it is safe to print: at most 1,000 characters, and no
  /// control characters.
  String plain(String text, String what) {
    if (text.length() > 1000 || text.chars().anyMatch(Character::isISOControl)) {
      throw error("not a valid name for " + what + ": " + JsonSource.brief(text));
    }
    return text;
  }

  static String brief(JsonTree value) {
    return JsonSource.brief(value.toString());
  }
}
