package tern.tla.child.values;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An identity hash map from objects to `int`s. The encoder uses it to recognise values that the
/// parent JVM already has. Comparing by identity finds most of them, because TLC reuses the objects
/// for values that a step leaves unchanged.
final class IdentityNumbers {
  /// The result of [#get] for a key that is not in the map.
  static final int ABSENT = -1;

  private @Nullable Object[] keys = new @Nullable Object[16];
  private int[] numbers = new int[16];
  private int size;

  /// Returns the number that `key` is mapped to, or [#ABSENT].
  @SuppressWarnings("ReferenceEquality") // Keys are compared by identity.
  int get(Object key) {
    int mask = keys.length - 1;
    for (int i = slot(key, mask); ; i = (i + 1) & mask) {
      Object found = keys[i];
      if (found == key) {
        return numbers[i];
      }
      if (found == null) {
        return ABSENT;
      }
    }
  }

  /// Assigns a number to `key`, which must not have one yet.
  void put(Object key, int number) {
    if (2 * size >= keys.length) {
      grow();
    }
    insert(key, number);
    size++;
  }

  void clear() {
    Arrays.fill(keys, null);
    size = 0;
  }

  private void grow() {
    @Nullable Object[] oldKeys = keys;
    int[] oldNumbers = numbers;
    keys = new @Nullable Object[2 * oldKeys.length];
    numbers = new int[2 * oldKeys.length];
    for (int i = 0; i < oldKeys.length; i++) {
      Object key = oldKeys[i];
      if (key != null) {
        insert(key, oldNumbers[i]);
      }
    }
  }

  private void insert(Object key, int number) {
    int mask = keys.length - 1;
    int i = slot(key, mask);
    while (keys[i] != null) {
      i = (i + 1) & mask;
    }
    keys[i] = key;
    numbers[i] = number;
  }

  private static int slot(Object key, int mask) {
    int hash = System.identityHashCode(key);
    return (hash ^ (hash >>> 12)) & mask;
  }
}
