package tern.engine.report;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.ForeignCollections;
import tern.engine.reflect.RecordType;
import tern.engine.reflect.ValueType;
import tern.engine.text.Plain;

/// Formats values in the notation of TLA+, such as `Prepared(1)` and `{1, 2}`.
public final class ValueFormat {
  /// The most characters of a [brief][#brief] text. A longer one ends in an ellipsis.
  private static final int MAX_LENGTH = 300;

  private ValueFormat() {}

  /// Returns a text in visible characters, and no longer than [#MAX_LENGTH].
  public static String brief(String text) {
    return brief(text, MAX_LENGTH);
  }

  /// Like [#brief(String)], with another limit.
  public static String brief(String text, int length) {
    var plain = Plain.of(text);
    return plain.codePointCount(0, plain.length()) <= length
        ? plain
        : plain.substring(0, plain.offsetByCodePoints(0, length - 1)) + "…";
  }

  /// Returns an event's action name: a record's class name, an enum constant, or else the text
  /// before the first parenthesis.
  public static String ofAction(Object event) {
    if (event instanceof Record) {
      return event.getClass().getSimpleName();
    }
    if (event instanceof Enum<?> constant) {
      return constant.toString();
    }
    var text = event.toString();
    int end = text.indexOf('(');
    return (end < 0 ? text : text.substring(0, end)).strip();
  }

  /// Returns a value as text for a message or a property's name. Arrays, and collections of any
  /// library, are written as in TLA+, with sets and maps sorted, also inside an `Optional`. Any
  /// other type keeps its own `toString`.
  public static String text(@Nullable Object value) {
    return value instanceof Optional<?> optional
        ? optional.map(ValueFormat::text).toString()
        : format(toJdk(value), ValueFormat::text);
  }

  /// Returns a value as text for a diagram: like [#text], but with the names of a record's
  /// components, as in `Append(term=3, index=1)`.
  public static String labelled(@Nullable Object value) {
    return value instanceof Optional<?> optional
        ? optional.map(ValueFormat::labelled).toString()
        : formatLabelled(toJdk(value), ValueFormat::labelled);
  }

  private static @Nullable Object toJdk(@Nullable Object value) {
    return value != null && value.getClass().isArray()
        ? ValueType.elements(value)
        : ForeignCollections.toJdk(value);
  }

  /// Formats a value for use in a step's name; see also `StableText.name`. The result is that of
  /// [#text], except that optionals, arrays and collections from outside the JDK keep their own
  /// `toString`. Step names are stored in fuzzing corpora and in calls of `Fuzz.replay`, so this
  /// format must never change.
  public static String stored(@Nullable Object value) {
    return format(value, ValueFormat::stored);
  }

  /// Like [#format], but names the components of a record.
  public static String formatLabelled(
      @Nullable Object value, Function<@Nullable Object, String> part) {
    return value instanceof Record record
            && isPlain(record)
            && !(value instanceof ForeignCollections.Single)
        ? call(record, pairs(record, "=", part))
        : format(value, part);
  }

  /// Formats the outermost level of a value, and leaves its parts to `part`.
  public static String format(@Nullable Object value, Function<@Nullable Object, String> part) {
    return switch (value) {
      case null -> "nothing";
      case ForeignCollections.Single(var type, var element) ->
          type + "(" + part.apply(element) + ")";
      case Record record when isPlain(record) ->
          call(record, RecordType.parts(record).stream().map(part));
      case Set<?> set -> joined(set.stream().map(part).sorted(), "{", "}");
      case Collection<?> list -> joined(list.stream().map(part), "<<", ">>");
      case Map<?, ?> map ->
          joined(
              map.entrySet().stream()
                  .map(it -> part.apply(it.getKey()) + ": " + part.apply(it.getValue()))
                  .sorted(),
              "[",
              "]");
      default -> value.toString();
    };
  }

  private static String joined(Stream<String> texts, String begin, String end) {
    return texts.collect(joining(", ", begin, end));
  }

  /// Whether a record uses the compiler-generated `toString`.
  public static boolean isPlain(Record record) {
    return !RecordType.of(record.getClass()).hasOwnText();
  }

  /// Returns a record's components as `name: value` pairs, or the usual text for any other value.
  public static String components(@Nullable Object value) {
    return value instanceof Record record && isPlain(record)
        ? pairs(record, ": ", ValueFormat::labelled).collect(joining(", "))
        : labelled(value);
  }

  private static Stream<String> pairs(
      Record record, String separator, Function<@Nullable Object, String> part) {
    return RecordType.components(record).entrySet().stream()
        .map(it -> it.getKey() + separator + part.apply(it.getValue()));
  }

  /// Returns the name of a record's class, followed by any components in parentheses.
  public static String call(Record record, Stream<String> components) {
    var name = record.getClass().getSimpleName();
    return RecordType.of(record.getClass()).names().isEmpty()
        ? name
        : joined(components, name + "(", ")");
  }
}
