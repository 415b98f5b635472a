package tern.tla.translate;

import io.vavr.collection.HashMultimap;
import io.vavr.collection.Multimap;
import io.vavr.collection.TreeMultimap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.support.Excerpt;

/// Builds a container of a declared type from its parts. A sorted one gets the natural order.
final class ContainerBuilder {
  /// The classes that stand in for an interface. The first one that implements it is taken.
  private static final List<Class<?>> DEFAULTS =
      List.of(
          ArrayList.class,
          LinkedList.class,
          LinkedHashSet.class,
          TreeSet.class,
          LinkedHashMap.class,
          TreeMap.class,
          Vector.class,
          io.vavr.collection.List.class,
          io.vavr.collection.HashSet.class,
          io.vavr.collection.TreeSet.class,
          io.vavr.collection.HashMap.class,
          io.vavr.collection.TreeMap.class,
          HashMultimap.class,
          TreeMultimap.class);

  private ContainerBuilder() {}

  /// Returns an instance of `type` with the same parts as a list, a set or a map of the JDK. The
  /// parts of a multimap are a map to lists or to sets.
  ///
  /// @throws IllegalArgumentException if there is none
  static Object build(Class<?> type, Object parts) {
    try {
      return switch (ContainerKind.of(type)) {
        case OPTION -> {
          var optional = ((Set<?>) parts).stream().findFirst();
          yield type == Optional.class ? optional : Option.ofOptional(optional);
        }
        case TUPLE -> tuple((List<?>) parts);
        case MULTIMAP -> multimap(implementation(type, Multimap.class), (Map<?, ?>) parts);
        default ->
            type.isInstance(parts) ? parts : copy(implementation(type, parts.getClass()), parts);
      };
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(
          e.getCause() instanceof ClassCastException
              ? "the elements of a %s need a natural order".formatted(type.getSimpleName())
              : "a %s cannot hold %s".formatted(type.getSimpleName(), Excerpt.of(parts.toString())),
          e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("Tern cannot build a " + type.getSimpleName(), e);
    }
  }

  private static Class<?> implementation(Class<?> type, Class<?> like) {
    return DEFAULTS.stream()
        .filter(it -> type.isAssignableFrom(it) && ContainerKind.of(it) == ContainerKind.of(like))
        .findFirst()
        .orElse(type);
  }

  /// Copies with vavr's `ofAll`, with a `copyOf` such as Guava's, or else with a constructor.
  private static Object copy(Class<?> type, Object parts) throws ReflectiveOperationException {
    for (var method : type.getMethods()) {
      if (method.getName().matches("ofAll|copyOf")
          && Modifier.isStatic(method.getModifiers())
          && type.isAssignableFrom(method.getReturnType())
          && method.getParameterCount() == 1
          && method.getParameterTypes()[0].isInstance(parts)) {
        return method.invoke(null, parts);
      }
    }
    return type.getConstructor(parts instanceof Map ? Map.class : Collection.class)
        .newInstance(parts);
  }

  private static Object tuple(List<?> parts) throws ReflectiveOperationException {
    var types = Collections.nCopies(parts.size(), Object.class).toArray(Class<?>[]::new);
    return io.vavr.Tuple.class
        .getMethod(parts.isEmpty() ? "empty" : "of", types)
        .invoke(null, parts.toArray());
  }

  private static Object multimap(Class<?> type, Map<?, ?> parts)
      throws ReflectiveOperationException {
    boolean hasSets = parts.values().stream().anyMatch(Set.class::isInstance);
    var builder = type.getMethod(hasSets ? "withSet" : "withSeq").invoke(null);
    var entries = new ArrayList<Object>();
    parts.forEach((key, values) ->
        ((Collection<?>) values).forEach(it -> entries.add(io.vavr.Tuple.of(key, it))));
    return builder.getClass().getMethod("ofEntries", Iterable.class).invoke(builder, entries);
  }
}
