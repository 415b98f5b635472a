package tern.checker.value;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// The sorted domain of a function. Functions that are decoded together, or derived from one
/// another, share one instance.
final class FunctionDomain {
  private final Value[] keys;
  private final int hash;
  private final boolean sequence;
  private final boolean record;

  private FunctionDomain(Value[] keys) {
    this.keys = keys;
    this.hash = Arrays.hashCode(keys);
    boolean numbers = true;
    boolean strings = true;
    for (int i = 0; i < keys.length; i++) {
      numbers &= keys[i] instanceof Int key && key.number() == i + 1;
      strings &= keys[i] instanceof Str;
    }
    this.sequence = numbers;
    this.record = strings && !numbers;
  }

  /// Returns the domain with these keys, which must be strictly ascending. Takes ownership of the
  /// array.
  static FunctionDomain of(Value[] keys) {
    for (int i = 1; i < keys.length; i++) {
      if (keys[i - 1].compareTo(keys[i]) >= 0) {
        throw new IllegalArgumentException(
            "domain out of order: " + keys[i - 1] + " before " + keys[i]);
      }
    }
    return new FunctionDomain(keys);
  }

  List<Value> keys() {
    return Collections.unmodifiableList(Arrays.asList(keys));
  }

  int size() {
    return keys.length;
  }

  Value key(int index) {
    return keys[index];
  }

  /// Returns the index of `key`, or a negative number if it is not in the domain.
  int indexOf(Value key) {
    return Arrays.binarySearch(keys, key);
  }

  /// Whether this domain is 1..n. The empty domain counts as 1..0.
  boolean isSequence() {
    return sequence;
  }

  boolean isRecord() {
    return record;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof FunctionDomain that
            && hash == that.hash
            && Arrays.equals(keys, that.keys));
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
