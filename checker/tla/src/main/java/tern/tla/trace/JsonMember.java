package tern.tla.trace;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.tla.config.Nearest;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// A member of an object in a trace, with its place for messages.
record JsonMember(String file, int line, String name, JsonTree value) {

  /// Reads the wanted ones of the object that the parser stands at.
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

  /// Requires that the parser stands at an object.
  static void requireObject(JsonTokens json) {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      throw new IllegalArgumentException(
          "expected an object, found " + JsonSource.brief(JsonTree.read(json).toString()));
    }
  }

  /// What is said of a name that is not among the `known` ones of `owner`.
  static String unknown(String owner, String name, Collection<String> known) {
    String near = Nearest.suggestion(name, known);
    return "%s has no key %s%s"
        .formatted(
            owner,
            JsonSource.brief(name),
            near.isEmpty() ? "; valid keys: " + String.join(", ", known) : near);
  }

  BadTrace error(String message) {
    return new BadTrace(file, line, message);
  }

  /// A text; none if it is null.
  @Nullable String text() {
    return value.isNull() ? null : text(value, name);
  }

  /// The name of a file, in which any character may stand; none if it is null.
  @Nullable String fileName() {
    if (!value.isNull() && !value.isString()) {
      throw error("expected a string for " + name + ", found " + brief(value));
    }
    return value.isNull() ? null : value.text();
  }

  /// A list of texts; `what` is one of them, `all` are all of them.
  List<String> texts(String what, String all) {
    if (!value.isArray()) {
      throw error("expected a list of " + all + ", found " + brief(value));
    }
    List<String> texts = new ArrayList<>();
    value.elements().forEach(element -> texts.add(text(element, what)));
    return texts;
  }

  /// A number from 0 to `most`.
  int number(int most) {
    if (!value.isInt() || value.intValue() < 0 || value.intValue() > most) {
      throw error(
          "%s: expected a number from 0 to %d, found %s".formatted(name, most, brief(value)));
    }
    return value.intValue();
  }

  private String text(JsonTree text, String what) {
    if (!text.isString()) {
      throw error("expected a string for " + what + ", found " + brief(text));
    }
    return plain(text.text(), what);
  }

  /// A text that a terminal shows as it is.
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
