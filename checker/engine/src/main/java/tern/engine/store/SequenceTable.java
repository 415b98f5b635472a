package tern.engine.store;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A hash set of int sequences that assigns ids, from 0, in insertion order. Thread-safe.
public final class SequenceTable {
  /// The index at which a sequence begins in its array. Before it are its hash and its id.
  public static final int START = 2;

  private static final int HASH = 0;
  private static final int ID = 1;

  /// Readers take no lock. One that misses a new sequence finds it again in [#add].
  private volatile int[] @Nullable [] slots = new int[16][];

  private int size;
  private long bytes;

  /// Returns the id of the sequence in `array`, from [#START] up to `end`. Overwrites its start.
  public int intern(int[] array, int end) {
    long hash = 0;
    for (int i = START; i < end; i++) {
      hash = (Long.rotateLeft(hash, 23) + array[i] + 1) * 0x9E3779B97F4A7C15L;
    }
    array[HASH] = (int) (hash >>> Integer.SIZE);
    int[] known = find(slots, array, end);
    return known != null ? known[ID] : SlowPath.call(() -> add(array, end));
  }

  private static int @Nullable [] find(int[] @Nullable [] table, int[] array, int end) {
    int mask = table.length - 1;
    for (int slot = array[HASH] & mask; ; slot = (slot + 1) & mask) {
      int[] known = table[slot];
      if (known == null
          || (known[HASH] == array[HASH] && known.length == end && matches(known, array))) {
        return known;
      }
    }
  }

  private static boolean matches(int[] known, int[] array) {
    int differences = 0;
    for (int i = START; i < known.length; i++) {
      differences |= known[i] ^ array[i];
    }
    return differences == 0;
  }

  private synchronized int add(int[] array, int end) {
    int[] known = find(slots, array, end);
    if (known != null) {
      return known[ID];
    }
    int[] stored = Arrays.copyOf(array, end);
    stored[ID] = size++;
    VarHandle.releaseFence(); // a thread that sees the array must also see its elements
    enter(slots, stored);
    bytes += ObjectSizes.array(end, Integer.BYTES);
    if (2 * size > slots.length) {
      int[] @Nullable [] larger = new int[4 * slots.length][];
      for (int[] it : slots) {
        if (it != null) {
          enter(larger, it);
        }
      }
      slots = larger;
    }
    return stored[ID];
  }

  private static void enter(int[] @Nullable [] table, int[] stored) {
    int slot = stored[HASH] & (table.length - 1);
    while (table[slot] != null) {
      slot = (slot + 1) & (table.length - 1);
    }
    table[slot] = stored;
  }

  /// Returns the heap usage in bytes.
  public synchronized long bytes() {
    return bytes + ObjectSizes.array(slots.length, ObjectSizes.REFERENCE);
  }
}
