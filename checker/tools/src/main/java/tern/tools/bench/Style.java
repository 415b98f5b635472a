package tern.tools.bench;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import tern.harness.Copy;

/// A library of collections, as a user would build states with it. Its sets and maps are passed as
/// objects, since they have no common type.
@SuppressWarnings("unchecked") // each style receives only its own collections
enum Style {
  COPY,
  JDK,
  /// A plain `HashSet` and a `TreeMap`.
  JDK_SORTED,
  VAVR,
  VAVR_LINKED,
  GUAVA;

  Object emptyMap() {
    return switch (this) {
      case COPY, JDK -> Map.of();
      case JDK_SORTED -> new TreeMap<>();
      case VAVR -> io.vavr.collection.HashMap.empty();
      case VAVR_LINKED -> io.vavr.collection.LinkedHashMap.empty();
      case GUAVA -> ImmutableMap.of();
    };
  }

  Object emptySet() {
    return switch (this) {
      case COPY, JDK -> Set.of();
      case JDK_SORTED -> new HashSet<>();
      case VAVR -> io.vavr.collection.HashSet.empty();
      case VAVR_LINKED -> io.vavr.collection.LinkedHashSet.empty();
      case GUAVA -> ImmutableSet.of();
    };
  }

  Object put(Object map, Integer key, Object value) {
    return switch (this) {
      case COPY -> Copy.with((Map<Integer, Object>) map, key, value);
      case JDK -> Map.copyOf(with(new HashMap<>((Map<Integer, Object>) map), key, value));
      case JDK_SORTED -> with(new TreeMap<>((TreeMap<Integer, Object>) map), key, value);
      case VAVR, VAVR_LINKED -> ((io.vavr.collection.Map<Integer, Object>) map).put(key, value);
      case GUAVA ->
          ImmutableMap.builder().putAll((Map<?, ?>) map).put(key, value).buildKeepingLast();
    };
  }

  Object add(Object set, Object element) {
    return switch (this) {
      case COPY -> Copy.with((Set<Object>) set, element);
      case JDK -> Set.copyOf(with((Set<?>) set, element));
      case JDK_SORTED -> with((Set<?>) set, element);
      case VAVR, VAVR_LINKED -> ((io.vavr.collection.Set<Object>) set).add(element);
      case GUAVA -> ImmutableSet.builder().addAll((Set<?>) set).add(element).build();
    };
  }

  private static Map<Integer, Object> with(Map<Integer, Object> copy, Integer key, Object value) {
    copy.put(key, value);
    return copy;
  }

  private static Set<Object> with(Set<?> set, Object element) {
    var copy = new HashSet<Object>(set);
    copy.add(element);
    return copy;
  }

  static Object get(Object map, Integer key) {
    return map instanceof Map<?, ?> ofJdk
        ? Objects.requireNonNull(ofJdk.get(key))
        : ((io.vavr.collection.Map<Integer, Object>) map).get(key).get();
  }

  static boolean has(Object set, Object element) {
    return set instanceof Set<?> ofJdk
        ? ofJdk.contains(element)
        : ((io.vavr.collection.Set<Object>) set).contains(element);
  }
}
