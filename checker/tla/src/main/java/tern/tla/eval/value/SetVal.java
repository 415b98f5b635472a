package tern.tla.eval.value;

import java.util.Arrays;

/// A finite set, as an array in [TLC's order][Order].
public final class SetVal extends Val {
  /// The sets `1..n` for small `n`, which are the domains of sequences.
  private static final SetVal[] RANGES = new SetVal[65];

  /// Up to this size, comparing references with all elements is faster than a binary search.
  private static final int MAX_SCANNED = 16;

  static {
    Arrays.setAll(RANGES, n -> interval(1, n));
  }

  public static final SetVal EMPTY = RANGES[0];

  final Val[] elements;

  /// The rank of the first element, if that is an atom.
  private final int firstRank;

  /// Creates a set of elements that are concrete, sorted and distinct.
  SetVal(Val... elements) {
    this.elements = elements;
    this.firstRank = elements.length > 0 && elements[0] instanceof Atom first ? first.rank : 0;
  }

  /// Returns the set of any values. It takes over the array.
  public static SetVal of(Val... values) {
    boolean isSorted = true;
    for (int i = 0; i < values.length; i++) {
      values[i] = values[i].concrete();
      isSorted = isSorted && (i == 0 || Order.compare(values[i - 1], values[i]) < 0);
    }
    if (isSorted) {
      return ofSorted(values, values.length);
    }
    Arrays.sort(values, Order::compare);
    int size = 1;
    for (int i = 1; i < values.length; i++) {
      if (Order.compare(values[size - 1], values[i]) != 0) {
        values[size++] = values[i];
      }
    }
    return ofSorted(values, size);
  }

  /// Returns the set of the first values of an array, which are concrete, sorted and distinct.
  public static SetVal ofSorted(Val[] values, int size) {
    if (size == 0) {
      return EMPTY;
    }
    return new SetVal(size == values.length ? values : Arrays.copyOf(values, size));
  }

  /// Returns `1..n`.
  public static SetVal oneTo(int n) {
    return n < RANGES.length ? RANGES[n] : interval(1, n);
  }

  static SetVal interval(int first, int size) {
    Val[] elements = new Val[size];
    for (int i = 0; i < size; i++) {
      elements[i] = Atom.of(first + i);
    }
    return new SetVal(elements);
  }

  static SetVal[] smallRanges() {
    return RANGES.clone();
  }

  public int size() {
    return elements.length;
  }

  public Val get(int index) {
    return elements[index];
  }

  /// Returns the position of an element, or a negative number if this set lacks it.
  @SuppressWarnings("ReferenceEquality") // finds most elements without comparing them
  public int indexOf(Val element) {
    if (element instanceof Atom atom) {
      int guess = atom.rank - firstRank; // right for intervals, and for most sets of names
      if (guess >= 0 && guess < elements.length && elements[guess] == atom) {
        return guess;
      }
    }
    if (elements.length <= MAX_SCANNED) {
      for (int i = 0; i < elements.length; i++) {
        if (elements[i] == element) {
          return i;
        }
      }
    }
    return search(element.concrete(), 0);
  }

  /// Returns the position of a concrete element, or `~p` if it would belong at the position `p`.
  ///
  /// @param from the first position to look at
  int search(Val element, int from) {
    int low = from;
    int high = elements.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = Order.compare(elements[middle], element);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return ~low;
  }

  /// Whether this set is `1..n`, possibly for `n = 0`.
  public boolean isOneToN() {
    int size = elements.length;
    return size == 0
        || (firstRank == 1
            && ((Atom) elements[0]).kind == Atom.Kind.INTEGER
            && ((Atom) elements[size - 1]).rank == size);
  }
}
