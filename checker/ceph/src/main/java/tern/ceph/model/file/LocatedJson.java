package tern.ceph.model.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/// A JSON value with its position in a file, for error messages.
///
/// Most commands read a data file when they start, so this class uses only Jackson's parser, which
/// loads much faster than its data binding.
///
/// @param place the prefix of an error about this value: `file:line:column: path: `
/// @param content a map, a list, a string, a long, a boolean, or null for any other value
public record LocatedJson(String place, @Nullable Object content) {
  /// The path of the file's outermost value.
  private static final String TOP_LEVEL = "";

  /// Reads a file; throws a [UserError] with the position if it is not valid JSON.
  public static LocatedJson read(Path file) {
    return parse(file, TextFiles.read(file));
  }

  static LocatedJson parse(Path file, String text) {
    try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
      LocatedJson json = read(parser, parser.nextToken(), file.toString(), TOP_LEVEL);
      if (parser.nextToken() != null) {
        throw new UserError(
            errorPrefix(file.toString(), parser.currentTokenLocation(), TOP_LEVEL)
                + "expected the end of the file");
      }
      return json;
    } catch (JacksonException failure) {
      throw new UserError(
          errorPrefix(file.toString(), failure.getLocation(), TOP_LEVEL)
              + failure.getOriginalMessage(),
          failure);
    }
  }

  private static LocatedJson read(
      JsonParser parser, @Nullable JsonToken token, String file, String path) {
    String place = errorPrefix(file, parser.currentTokenLocation(), path);
    return new LocatedJson(
        place,
        switch (token) {
          case START_OBJECT -> readFields(parser, file, path);
          case START_ARRAY -> readElements(parser, file, path);
          case VALUE_STRING -> parser.getString();
          case VALUE_NUMBER_INT -> parser.getLongValue();
          case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
          case null, default -> null;
        });
  }

  private static Map<String, LocatedJson> readFields(JsonParser parser, String file, String path) {
    Map<String, LocatedJson> fields = new LinkedHashMap<>();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = parser.currentName();
      String inner = path.isEmpty() ? name : path + "." + name;
      LocatedJson value = read(parser, parser.nextToken(), file, inner);
      if (fields.put(name, value) != null) {
        throw value.error("duplicate field");
      }
    }
    return fields;
  }

  private static List<LocatedJson> readElements(JsonParser parser, String file, String path) {
    List<LocatedJson> elements = new ArrayList<>();
    for (JsonToken next = parser.nextToken();
        next != JsonToken.END_ARRAY;
        next = parser.nextToken()) {
      elements.add(read(parser, next, file, path + "[" + elements.size() + "]"));
    }
    return elements;
  }

  /// Returns the fields of this object; throws a [UserError] if it has a field that is not in
  /// `names`.
  public Fields object(String... names) {
    if (!(content instanceof Map<?, ?> map)) {
      throw error("expected an object");
    }
    List<String> known = List.of(names);
    Map<String, LocatedJson> fields = new LinkedHashMap<>();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      if (entry.getKey() instanceof String name && entry.getValue() instanceof LocatedJson value) {
        if (!known.contains(name)) {
          throw value.error("unknown field; valid names: " + String.join(", ", known));
        }
        fields.put(name, value);
      }
    }
    return new Fields(this, fields);
  }

  /// The fields of an object.
  public record Fields(LocatedJson object, Map<String, LocatedJson> fields) {

    /// Returns a required field; throws a [UserError] if it is missing.
    public LocatedJson get(String name) {
      LocatedJson value = fields.get(name);
      if (value == null) {
        throw object.error("field " + name + " is missing");
      }
      return value;
    }

    /// Returns the elements of an array, each read by `element`; none if the field is missing.
    public <T> List<T> list(String name, Function<LocatedJson, T> element) {
      return has(name) ? get(name).array().stream().map(element).toList() : List.of();
    }

    /// Returns a string; the empty string if the field is missing.
    public String text(String name) {
      return has(name) ? get(name).string() : "";
    }

    public boolean has(String name) {
      return fields.containsKey(name);
    }
  }

  public List<LocatedJson> array() {
    if (!(content instanceof List<?> list)) {
      throw error("expected an array");
    }
    return list.stream().map(LocatedJson.class::cast).toList();
  }

  public String string() {
    if (content instanceof String text) {
      return text;
    }
    throw error("expected a string");
  }

  /// Returns the element of `values` whose text equals this string.
  public <E> E oneOf(E[] values) {
    var names = Stream.of(values).map(Object::toString).toList();
    if (!names.contains(string())) {
      throw error("expected one of " + String.join(", ", names));
    }
    return values[names.indexOf(string())];
  }

  public boolean bool() {
    if (content instanceof Boolean value) {
      return value;
    }
    throw error("expected true or false");
  }

  /// Returns this value as a number that is not negative.
  public long whole() {
    if (content instanceof Long number && number >= 0) {
      return number;
    }
    throw error("expected a whole number");
  }

  /// Returns the [#whole] number, limited to the largest `int`.
  public int count() {
    return Math.toIntExact(Math.min(whole(), Integer.MAX_VALUE));
  }

  public UserError error(String message) {
    return new UserError(place + message);
  }

  private static String errorPrefix(String file, @Nullable TokenStreamLocation at, String path) {
    return file
        + ":"
        + (at == null ? "" : at.getLineNr() + ":" + at.getColumnNr() + ":")
        + " "
        + (path.isEmpty() ? "" : path + ": ");
  }
}
