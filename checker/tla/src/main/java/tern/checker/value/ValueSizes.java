package tern.checker.value;

import org.jspecify.annotations.Nullable;
import tern.engine.Internal;

/// Estimates the memory that values take.
@Internal
@SuppressWarnings("ReferenceEquality") // an equal copy takes memory of its own
public final class ValueSizes {
  /// The bytes of a set, tuple or function, without the references to its parts.
  private static final int OBJECT_BYTES = 42;

  private static final int REFERENCE_BYTES = 4;

  /// The most places by which a part is assumed to move if others are added or removed before it.
  private static final int MAX_SHIFT = 4;

  private static final Value[] NONE = {};

  private ValueSizes() {}

  /// Returns the bytes of those parts of a value that it does not share with `before`. Numbers and
  /// strings do not count, since nearly all of them are shared.
  public static long unshared(Value value, @Nullable Value before) {
    Value[] parts = value == before ? NONE : parts(value);
    if (parts.length == 0) {
      return 0;
    }
    Value[] old = parts(before);
    long size = OBJECT_BYTES + (long) REFERENCE_BYTES * parts.length;
    int shift = 0; // the old index of the last shared part, minus its new index
    for (int i = 0; i < parts.length; i++) {
      int shared = indexNear(old, parts[i], i + shift);
      if (shared < 0) {
        size += unshared(parts[i], at(old, i));
      } else if (!(value instanceof Fn)) { // the fields of a record stay in their places
        shift = shared - i;
      }
    }
    return size;
  }

  /// Returns the index nearest to `place` at which `parts` has this very object, or -1.
  private static int indexNear(Value[] parts, Value part, int place) {
    for (int distance = 0; distance <= MAX_SHIFT; distance++) {
      if (at(parts, place + distance) == part) {
        return place + distance;
      } else if (at(parts, place - distance) == part) {
        return place - distance;
      }
    }
    return -1;
  }

  private static @Nullable Value at(Value[] parts, int index) {
    return index >= 0 && index < parts.length ? parts[index] : null;
  }

  private static Value[] parts(@Nullable Value value) {
    if (value instanceof Fn function) {
      return function.array();
    } else if (value instanceof SetOf set) {
      return set.array();
    }
    return value instanceof Tuple tuple ? tuple.array() : NONE;
  }
}
