package tern.page;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;

/// A minimal JSON writer. A JSON library would be larger than all the rest of the page's code.
final class Json {

  private Json() {}

  /// Returns the JSON text of a [JsonObject], map, list, string, number, boolean or TLA+ value. A
  /// TLA+ function becomes an object, and a set or sequence an array.
  static String text(Object value) {
    return switch (value) {
      case String text -> quoted(text);
      case JsonObject object -> text(object.members());
      case Map<?, ?> map -> {
        var members = new ArrayList<String>();
        map.forEach((key, member) -> members.add(quoted(String.valueOf(key)) + ":" + text(member)));
        yield "{" + String.join(",", members) + "}";
      }
      case Iterable<?> list -> {
        var elements = new ArrayList<String>();
        list.forEach(element -> elements.add(text(element)));
        yield "[" + String.join(",", elements) + "]";
      }
      case Value tla -> text(plain(tla));
      default -> value.toString();
    };
  }

  private static Object plain(Value value) {
    return switch (value) {
      case Bool bool -> bool.truth();
      case Int number -> number.number();
      case Str string -> string.text();
      case SetOf set -> set.elements();
      case Tuple tuple -> tuple.elements();
      case Fn function -> {
        var object = new LinkedHashMap<String, Object>();
        for (int i = 0; i < function.size(); i++) {
          var key = function.keys().get(i);
          object.put(
              key instanceof Str name ? name.text() : key.toString(), function.values().get(i));
        }
        yield object;
      }
    };
  }

  private static String quoted(String text) {
    var out = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        out.append('\\').append(c);
      } else if (c < ' ') {
        out.append("\\u").append(fourHexDigits(c));
      } else {
        out.append(c);
      }
    }
    return out.append('"').toString();
  }

  private static String fourHexDigits(char c) {
    var digits = Integer.toHexString(c);
    return "0".repeat(4 - digits.length()) + digits;
  }
}
