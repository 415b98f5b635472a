package tern.checker.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The parts of one kind that a [ValueEncoder] has written, numbered from 0. The hash of a graph
/// encodes every state, so this table allocates nothing for an entry.
final class BackReferences<T> {
  static final int NONE = -1;

  private final List<T> parts = new ArrayList<>();

  /// A hash table with linear probing. A slot has a part's hash code above its number plus one, or
  /// is 0.
  private long[] slots = new long[64];

  void clear() {
    parts.clear();
    Arrays.fill(slots, 0);
  }

  List<T> parts() {
    return parts;
  }

  /// Returns the number of a part with this hash code, or [#NONE].
  @SuppressWarnings("ReferenceEquality") // most equal parts are one object
  int numberOf(T part, int hash) {
    for (int i = start(hash); slots[i] != 0; i = (i + 1) & (slots.length - 1)) {
      int number = (int) slots[i] - 1;
      if ((int) (slots[i] >>> Integer.SIZE) == hash
          && (parts.get(number) == part || parts.get(number).equals(part))) {
        return number;
      }
    }
    return NONE;
  }

  /// Gives the next number to a new part with this hash code.
  void add(T part, int hash) {
    parts.add(part);
    if (parts.size() > slots.length / 2) {
      long[] old = slots;
      slots = new long[2 * old.length];
      for (long slot : old) {
        if (slot != 0) {
          insert(slot);
        }
      }
    }
    insert((long) hash << Integer.SIZE | parts.size());
  }

  private void insert(long slot) {
    int i = start((int) (slot >>> Integer.SIZE));
    while (slots[i] != 0) {
      i = (i + 1) & (slots.length - 1);
    }
    slots[i] = slot;
  }

  private int start(int hash) {
    return (hash * 0x9E3779B1) >>> Integer.numberOfLeadingZeros(slots.length - 1);
  }
}
