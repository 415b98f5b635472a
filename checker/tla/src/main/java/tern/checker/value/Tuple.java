package tern.checker.value;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// A TLA+ function with the domain 1..n: a tuple, a sequence, or the empty function.
public final class Tuple implements Value {
  static final Tuple EMPTY = new Tuple(new Value[0]);

  private final Value[] elements;
  private final int hash;

  private Tuple(Value[] elements) {
    this.elements = elements;
    this.hash = Hashes.of(/* seed= */ 4, elements);
  }

  /// Returns the tuple of these elements, in iteration order.
  public static Tuple of(Collection<? extends Value> elements) {
    return ofOwned(elements.toArray(new Value[0]));
  }

  /// Returns the tuple of these elements. Takes ownership of the array.
  static Tuple ofOwned(Value[] elements) {
    return elements.length == 0 ? EMPTY : new Tuple(elements);
  }

  /// Returns an unmodifiable list of the elements, in order.
  public List<Value> elements() {
    return Collections.unmodifiableList(Arrays.asList(elements));
  }

  public int size() {
    return elements.length;
  }

  /// Returns `t[position]`. Positions count from 1, as in TLA+.
  public Value at(int position) {
    if (position < 1 || position > elements.length) {
      throw new IllegalArgumentException(
          "position " + position + " is outside a tuple of " + elements.length + " elements");
    }
    return elements[position - 1];
  }

  /// Returns the array of the elements. Only an equal value may replace one.
  Value[] array() {
    return elements;
  }

  Value element(int index) {
    return elements[index];
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof Tuple that
            && hash == that.hash
            && Arrays.equals(elements, that.elements));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return ValueText.of(this);
  }
}
