package tern.harness;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Methods that return a changed, unmodifiable copy of a collection, for use in states.
public final class Copy {
  private Copy() {}

  /// Returns a set with one more element.
  public static <T> Set<T> with(Set<T> set, T element) {
    return Set.copyOf(appended(set, element));
  }

  /// Returns a list with one more element at its end.
  public static <T> List<T> with(List<T> list, T element) {
    return List.copyOf(appended(list, element));
  }

  /// Returns a map in which `key` has `value`.
  public static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
    var copy = new HashMap<>(map);
    copy.put(key, value);
    return Map.copyOf(copy);
  }

  /// Returns a set without an element.
  public static <T> Set<T> without(Set<T> set, T element) {
    return Set.copyOf(set.stream().filter(it -> !it.equals(element)).toList());
  }

  /// Returns a map without a key.
  public static <K, V> Map<K, V> without(Map<K, V> map, K key) {
    var copy = new HashMap<>(map);
    copy.remove(key);
    return Map.copyOf(copy);
  }

  private static <T> List<T> appended(Collection<T> elements, T element) {
    return Stream.concat(elements.stream(), Stream.of(element)).toList();
  }
}
