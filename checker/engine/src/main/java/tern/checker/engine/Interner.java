package tern.checker.engine;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// Assigns consecutive ids, from 0, to distinct values. Equal values get the same id. Thread-safe.
final class Interner<T> {
  /// The result of [#find] for a value that has no id.
  static final int ABSENT = -1;

  /// The bytes per entry: a map node, two slots of a half-full hash table, and a boxed id.
  private static final long ENTRY =
      Layout.object(Integer.BYTES + 3 * Layout.REFERENCE) + 2 * Layout.REFERENCE + Layout.INTEGER;

  private final ConcurrentMap<T, Integer> numbers = new ConcurrentHashMap<>();
  private final PagedArray<T> values = new PagedArray<>();
  private int size;

  int number(T value) {
    var known = numbers.get(value);
    return known != null ? known : numbers.computeIfAbsent(value, this::add);
  }

  /// Returns the id of a value, or [#ABSENT] if it has none.
  int find(Object value) {
    return numbers.getOrDefault(value, ABSENT);
  }

  /// Returns the value for an id that this interner has assigned.
  T value(int number) {
    var value = values.get(number);
    if (value == null) {
      throw new IllegalArgumentException("no value has the number " + number);
    }
    return value;
  }

  synchronized int size() {
    return size;
  }

  /// Returns the interner's heap usage in bytes, excluding the values themselves.
  synchronized long bytes() {
    return size * ENTRY + values.bytes();
  }

  private synchronized int add(T value) {
    values.set(size, value);
    return size++;
  }
}
