package tern.engine.system;

import java.util.Arrays;
import tern.engine.store.CacheSlots;

/// The distinct steps from one state of a [NumberedMachine], in the order in which they were added.
/// Its arrays are reused for the next state. Not thread-safe.
public final class NumberedSteps {
  private static final int INITIAL_BITS = 5;

  private final int width;
  private int count;
  private int[] events = {};
  private int[][] states = {};

  /// A hash table of `1 << bits` slots, each of which is 0 or the index of a step plus 1.
  private int[] table = {};

  private int bits;

  /// The slot of each step.
  private int[] slots = {};

  public NumberedSteps(int width) {
    this.width = width;
    resize(INITIAL_BITS);
  }

  public int count() {
    return count;
  }

  public int event(int step) {
    return events[step];
  }

  /// Returns the state that a step leads to, which the caller must not change.
  public int[] state(int step) {
    return states[step];
  }

  public void clear() {
    while (count > 0) {
      table[slots[--count]] = 0;
    }
  }

  /// Returns the array to fill with the next step's state, before the call of [#add].
  public int[] nextState() {
    return states[count];
  }

  /// Adds the step to the [#nextState], unless there is an equal one.
  public void add(int event) {
    events[count] = event;
    if (enter(count) && ++count == states.length) {
      resize(bits + 1);
    }
  }

  /// Enters a step in the hash table, or returns false if that has an equal one.
  private boolean enter(int step) {
    long hash = events[step];
    for (int number : states[step]) {
      hash = 1_000_003 * hash + number;
    }
    int slot = CacheSlots.of(hash, bits);
    for (; table[slot] != 0; slot = (slot + 1) & (table.length - 1)) {
      int other = table[slot] - 1;
      if (events[other] == events[step] && Arrays.equals(states[other], states[step])) {
        return false;
      }
    }
    table[slot] = step + 1;
    slots[step] = slot;
    return true;
  }

  /// Makes room for half as many steps as the new table has slots.
  private void resize(int newBits) {
    bits = newBits;
    table = new int[1 << bits];
    slots = new int[table.length / 2];
    events = Arrays.copyOf(events, slots.length);
    states = Arrays.copyOf(states, slots.length);
    Arrays.setAll(states, step -> step < count ? states[step] : new int[width]);
    for (int step = 0; step < count; step++) {
      var _ = enter(step);
    }
  }
}
