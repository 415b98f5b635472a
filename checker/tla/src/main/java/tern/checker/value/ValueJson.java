package tern.checker.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tern.engine.Internal;
import tern.support.Excerpt;
import tern.tla.json.JacksonTokens;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Converts values to and from JSON, following Apalache's Informal Trace Format (ITF): a sequence
/// is an array, a record an object, a set `{"#set": [...]}`, and any other function `{"#map":
/// [[key, value], ...]}`. Reading also accepts ITF's `{"#tup": [...]}` and `{"#bigint": "..."}`.
public final class ValueJson {
  /// The value that stands for JSON's or Java's `null`, where a format allows that.
  @Internal public static final Value NULL = Value.record(Map.of("null", Value.of(true)));

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");

  /// The maximum number of characters of an invalid value that an error message quotes.
  private static final int EXCERPT_LENGTH = 60;

  private final Leniency leniency;

  /// The JSON that is accepted although it is not a value of TLC.
  private enum Leniency {
    NONE,
    /// `null` is read as [#NULL].
    NULL_AS_VALUE,
    /// A large integer or an `#unserializable` value is read as a string.
    UNSUPPORTED_AS_TEXT
  }

  private ValueJson(Leniency leniency) {
    this.leniency = leniency;
  }

  /// Converts a value to JSON.
  public static JsonNode toJson(Value value) {
    return switch (value) {
      case Bool bool -> NODES.booleanNode(bool.truth());
      case Int integer -> NODES.numberNode(integer.number());
      case Str string -> NODES.stringNode(string.text());
      case Tuple tuple -> toArray(tuple.elements());
      case SetOf set -> NODES.objectNode().set("#set", toArray(set.elements()));
      case Fn function -> isObject(function) ? toObject(function) : toTaggedMap(function);
    };
  }

  /// Converts JSON to a value; the inverse of [#toJson].
  ///
  /// @throws IllegalArgumentException if the JSON does not represent a TLA+ value
  public static Value fromJson(JsonNode json) {
    try (JsonParser parser = json.traverse(ObjectReadContext.empty())) {
      parser.nextToken();
      return fromJson(parser);
    }
  }

  /// Reads the value that begins at the parser's current token, and leaves the parser at the
  /// value's last token.
  ///
  /// @throws IllegalArgumentException if the JSON does not represent a TLA+ value; the parser then
  ///   stays at the offending token
  public static Value fromJson(JsonParser json) {
    return fromTokens(new JacksonTokens(json));
  }

  /// Reads the value that begins at the current token of any JSON parser.
  @Internal
  public static Value fromTokens(JsonTokens json) {
    return new ValueJson(Leniency.NONE).read(json);
  }

  /// Reads a value as [#fromTokens] does, but reads `null` as [#NULL].
  @Internal
  public static Value fromTokensWithNull(JsonTokens json) {
    return new ValueJson(Leniency.NULL_AS_VALUE).read(json);
  }

  /// Reads a value as [#fromTokens] does, but a large integer or an `#unserializable` value becomes
  /// its text.
  @Internal
  public static Value fromTokensWithUnsupported(JsonTokens json) {
    return new ValueJson(Leniency.UNSUPPORTED_AS_TEXT).read(json);
  }

  private Value read(JsonTokens json) {
    if (leniency == Leniency.NULL_AS_VALUE && json.currentToken() == JsonToken.VALUE_NULL) {
      return NULL;
    }
    return switch (json.currentToken()) {
      case VALUE_TRUE -> Value.of(true);
      case VALUE_FALSE -> Value.of(false);
      case VALUE_STRING -> new Str(json.text());
      case VALUE_NUMBER_INT -> parseInteger(json.text());
      case START_ARRAY -> Tuple.of(readElements(json));
      case START_OBJECT -> readObject(json);
      case null, default -> throw new IllegalArgumentException("not a TLA+ value: " + found(json));
    };
  }

  private Value readObject(JsonTokens json) {
    Map<Value, Value> fields = new TreeMap<>();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      if (name.startsWith("#")) {
        if (!fields.isEmpty()) {
          throw new IllegalArgumentException("not a TLA+ value: " + name + " beside other fields");
        }
        return readTagged(name, json);
      }
      json.nextToken();
      fields.put(new Str(name), read(json));
    }
    return Fn.of(fields);
  }

  /// Reads one of ITF's tagged objects, such as `{"#set": [...]}`, whose only key is `name`.
  private Value readTagged(String name, JsonTokens json) {
    json.nextToken();
    Value value =
        switch (name) {
          case "#set" -> SetOf.of(readElements(json));
          case "#tup" -> Tuple.of(readElements(json));
          case "#map" -> readFunction(json);
          case "#bigint" -> parseInteger(readString(name, json));
          case "#unserializable" ->
              textIfLenient("the trace marks a value as #unserializable", readString(name, json));
          default -> throw new IllegalArgumentException("not a TLA+ value: {" + brief(name) + "}");
        };
    if (json.nextToken() != JsonToken.END_OBJECT) {
      throw new IllegalArgumentException(
          "not a TLA+ value: " + brief(json.text()) + " beside " + name);
    }
    return value;
  }

  private Value readFunction(JsonTokens json) {
    Map<Value, Value> mappings = new TreeMap<>();
    requireArray(json);
    while (json.nextToken() != JsonToken.END_ARRAY) {
      List<Value> pair = readElements(json);
      if (pair.size() != 2) {
        throw new IllegalArgumentException("not a pair of key and value: " + brief(pair));
      }
      if (mappings.put(pair.getFirst(), pair.getLast()) != null) {
        throw new IllegalArgumentException(
            "a function with two values for " + brief(pair.getFirst()));
      }
    }
    return Fn.of(mappings);
  }

  private List<Value> readElements(JsonTokens json) {
    requireArray(json);
    List<Value> elements = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      elements.add(read(json));
    }
    return elements;
  }

  private static void requireArray(JsonTokens json) {
    if (json.currentToken() != JsonToken.START_ARRAY) {
      throw new IllegalArgumentException("expected an array, found " + found(json));
    }
  }

  private static String readString(String name, JsonTokens json) {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw new IllegalArgumentException(
          "expected a string for " + name + ", found " + found(json));
    }
    return json.text();
  }

  private Value parseInteger(String digits) {
    if (!INTEGER.matcher(digits).matches()) {
      throw new IllegalArgumentException("not an integer: " + brief(digits));
    }
    try {
      return Int.of(Integer.parseInt(digits));
    } catch (NumberFormatException ignored) {
      return textIfLenient("an integer does not fit in TLC's 32 bits", digits);
    }
  }

  /// Returns an unsupported value as a string if that is allowed, and otherwise throws `error`.
  private Value textIfLenient(String error, String text) {
    if (leniency != Leniency.UNSUPPORTED_AS_TEXT) {
      throw new IllegalArgumentException(error + ": " + brief(text));
    }
    return new Str(text);
  }

  /// Describes the current token briefly, for an error message.
  private static String found(JsonTokens json) {
    return switch (json.currentToken()) {
      case START_OBJECT -> "an object";
      case START_ARRAY -> "an array";
      case null -> "nothing";
      default -> brief(json.text());
    };
  }

  private static String brief(Object text) {
    return Excerpt.of(text.toString(), EXCERPT_LENGTH);
  }

  /// Whether a function can be written as a JSON object: all its keys are strings, and none begins
  /// with `#`, which marks ITF's tags.
  private static boolean isObject(Fn function) {
    return function.keys().stream()
        .allMatch(key -> key instanceof Str name && !name.text().startsWith("#"));
  }

  private static ArrayNode toArray(List<Value> elements) {
    ArrayNode array = NODES.arrayNode();
    elements.forEach(element -> array.add(toJson(element)));
    return array;
  }

  private static ObjectNode toObject(Fn function) {
    ObjectNode object = NODES.objectNode();
    for (int i = 0; i < function.size(); i++) {
      if (function.domain().key(i) instanceof Str name) {
        object.set(name.text(), toJson(function.value(i)));
      }
    }
    return object;
  }

  private static ObjectNode toTaggedMap(Fn function) {
    ArrayNode pairs = NODES.arrayNode();
    for (int i = 0; i < function.size(); i++) {
      pairs.add(
          NODES.arrayNode().add(toJson(function.domain().key(i))).add(toJson(function.value(i))));
    }
    return NODES.objectNode().set("#map", pairs);
  }
}
