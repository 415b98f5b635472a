package tern.engine.reflect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts collections from other libraries, such as vavr, to JDK collections, so that diagrams
/// can show their elements. Stored names of steps have these texts, so a container that is not
/// `Iterable` keeps its own.
public final class ForeignCollections {
  /// A container of exactly one value, such as vavr's `Some`.
  public record Single(String type, @Nullable Object value) {}

  /// The simple names of a class and of all its supertypes.
  private static final ClassValue<List<String>> SUPERTYPES =
      PerClass.of(type -> Container.supertypes(type).map(Class::getSimpleName).distinct().toList());

  private ForeignCollections() {}

  /// Converts a container from another library to a JDK map, set or list, or to a [Single]. A tuple
  /// becomes a list. The elements are not converted. Any other value is returned unchanged.
  public static @Nullable Object toJdk(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Record _ -> value;
      case Collection<?> _ -> value;
      case Map<?, ?> _ -> value;
      case CharSequence _ -> value;
      case Path _ -> value;
      case Iterable<?> iterable -> ofIterable(iterable);
      case Enum<?> _ -> value;
      case Number _ -> value;
      default -> hasSupertype(value, "Tuple") ? components(value) : value;
    };
  }

  private static Object ofIterable(Iterable<?> iterable) {
    var container = ValueType.of(iterable).container();
    if (container != null) {
      return container.copy(iterable);
    }
    var elements = new ArrayList<@Nullable Object>();
    iterable.forEach(elements::add);
    if (hasSupertype(iterable, "Value")) {
      // Vavr's None and Left have no elements to iterate over, so they are shown by their own
      // toString.
      return elements.size() == 1
          ? new Single(iterable.getClass().getSimpleName(), elements.getFirst())
          : iterable;
    }
    return elements;
  }

  /// Converts a tuple to a list of its public fields `_1`, `_2` and so on. Returns the argument
  /// unchanged if it has no such fields.
  private static Object components(Object tuple) {
    var values = new ArrayList<@Nullable Object>();
    try {
      while (true) {
        values.add(tuple.getClass().getField("_" + (values.size() + 1)).get(tuple));
      }
    } catch (ReflectiveOperationException ignored) {
      return values.isEmpty() ? tuple : values;
    }
  }

  private static boolean hasSupertype(Object value, String simpleName) {
    return SUPERTYPES.get(value.getClass()).contains(simpleName);
  }
}
