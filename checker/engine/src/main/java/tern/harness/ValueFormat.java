package tern.harness;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;

/// Formats values in the notation of TLA+, such as `Prepared(1)` and `{1, 2}`.
@Internal
public final class ValueFormat {
  private ValueFormat() {}

  /// Returns an event's action name: a record's class name, an enum constant, or else the text
  /// before the first parenthesis.
  static String ofAction(Object event) {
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

  /// Returns a value as text for a diagram. Arrays, and collections of any library, are written as
  /// in TLA+, with sets and maps sorted. Any other type keeps its own `toString`.
  static String text(@Nullable Object value) {
    if (value != null && value.getClass().isArray()) {
      return text(
          IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList());
    }
    return format(ForeignCollections.toJdk(value), ValueFormat::text);
  }

  /// Formats a value for use in a step's name; see also [StableText#name]. The result is that of
  /// [#text], except that arrays and collections from outside the JDK keep their own `toString`.
  /// Step names are stored in fuzzing corpora and in calls of [Fuzz#replay], so this format must
  /// never change.
  static String stored(@Nullable Object value) {
    return format(value, ValueFormat::stored);
  }

  public static String format(@Nullable Object value, Function<@Nullable Object, String> part) {
    return switch (value) {
      case null -> "nothing";
      case ForeignCollections.Single(var type, var element) ->
          type + "(" + part.apply(element) + ")";
      case Record record when isPlain(record) -> call(record, part);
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

  /// Whether a record uses the compiler-generated `toString`. The generated method can be
  /// recognised by its `final` modifier.
  private static boolean isPlain(Record record) {
    return isPlain(record.getClass());
  }

  public static boolean isPlain(Class<?> record) {
    try {
      return Modifier.isFinal(record.getMethod("toString").getModifiers());
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns a record's components as `name: value` pairs, or the usual text for any other value.
  static String components(@Nullable Object value) {
    return value instanceof Record record && isPlain(record)
        ? Arrays.stream(record.getClass().getRecordComponents())
            .map(it -> it.getName() + ": " + text(get(it, record)))
            .collect(joining(", "))
        : text(value);
  }

  static String call(Record record, Function<@Nullable Object, String> part) {
    var components = record.getClass().getRecordComponents();
    var name = record.getClass().getSimpleName();
    return components.length == 0
        ? name
        : joined(Arrays.stream(components).map(it -> part.apply(get(it, record))), name + "(", ")");
  }

  /// Reads a record component by reflection.
  public static @Nullable Object get(RecordComponent component, Object owner) {
    return get(accessor(component), owner);
  }

  static Method accessor(RecordComponent component) {
    var accessor = component.getAccessor();
    accessor.setAccessible(true); // records in tests are rarely public
    return accessor;
  }

  static @Nullable Object get(Method accessor, Object owner) {
    try {
      return accessor.invoke(owner);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(accessor + " cannot be read", e);
    }
  }
}
