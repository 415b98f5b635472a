package tern.checker.engine;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// A hash set of pairs of ints that assigns ids, from 1, in insertion order. Each pair takes 8
/// bytes, plus 5 to 11 in the index.
///
/// Thread-safe.
final class PairTable {
  /// The result of a lookup for a pair that is not in the table.
  static final int ABSENT = 0;

  private static final VarHandle ENTRY = MethodHandles.arrayElementVarHandle(int[].class);
  private static final int MIN_BITS = 4;
  private static final int MAX_BITS = 30;

  private final Longs pairs = new Longs();

  /// The hash index, with open addressing. If the array has `2^n` entries, the low `n` bits of an
  /// entry hold a pair's id. The remaining bits hold part of the pair's hash, so that most
  /// mismatches are detected without reading the pair.
  private int[] index = new int[1 << MIN_BITS];

  PairTable() {
    pairs.add(0);
  }

  static long pair(int first, int second) {
    return (long) first << 32 | (second & 0xFFFF_FFFFL);
  }

  static int first(long pair) {
    return (int) (pair >>> 32);
  }

  static int second(long pair) {
    return (int) pair;
  }

  /// Returns the number of pairs.
  synchronized int size() {
    return pairs.size() - 1;
  }

  /// Returns the pair for an id that this table has assigned.
  long get(int number) {
    return pairs.get(number);
  }

  /// Returns the id of a pair, or [#ABSENT]. May miss a pair that another thread is adding
  /// concurrently.
  int find(long pair) {
    int[] table = index;
    int mask = table.length - 1;
    long hash = hash(pair);
    int tag = tag(hash, mask);
    for (int slot = (int) hash & mask; ; slot = (slot + 1) & mask) {
      int entry = (int) ENTRY.getAcquire(table, slot);
      if (entry == 0) {
        return ABSENT;
      }
      if ((entry & ~mask) == tag && pairs.get(entry & mask) == pair) {
        return entry & mask;
      }
    }
  }

  /// Looks up every pair of a batch. It first reads the index entries of all pairs, and then the
  /// stored pairs, so that the CPU can overlap the cache misses.
  void find(PairBatch batch) {
    int[] table = index;
    int mask = table.length - 1;
    long[] wanted = batch.wanted;
    int[] found = batch.found;
    long[] there = batch.there;
    for (int i = 0; i < batch.size; i++) {
      found[i] = (int) ENTRY.getAcquire(table, (int) hash(wanted[i]) & mask);
    }
    for (int i = 0; i < batch.size; i++) {
      found[i] = candidate(table, hash(wanted[i]), found[i]);
      there[i] = pairs.get(found[i]);
    }
    for (int i = 0; i < batch.size; i++) {
      if (found[i] != ABSENT && there[i] != wanted[i]) {
        found[i] = find(wanted[i]);
      }
    }
  }

  /// Probes the hash index `table` for a pair with the given hash, without reading any stored pair.
  /// Returns the id of the first pair that may match, or [#ABSENT].
  ///
  /// @param entry the content of the first slot to probe, which the caller has already read
  private static int candidate(int[] table, long hash, int entry) {
    int mask = table.length - 1;
    int tag = tag(hash, mask);
    int slot = (int) hash & mask;
    while (entry != 0 && (entry & ~mask) != tag) {
      slot = (slot + 1) & mask;
      entry = (int) ENTRY.getAcquire(table, slot);
    }
    return entry & mask;
  }

  /// Finds the id of every pair of a batch, adding the pairs that are missing.
  void number(PairBatch batch) {
    find(batch);
    for (int i = 0; i < batch.size; i++) {
      if (batch.found[i] == ABSENT) {
        batch.found[i] = number(batch.wanted[i]);
      }
    }
  }

  int number(int first, int second) {
    return number(pair(first, second));
  }

  /// Returns the id of a pair, adding the pair if it is missing.
  int number(long pair) {
    int known = find(pair);
    return known != ABSENT ? known : add(pair);
  }

  /// Returns the id of a pair, adding the pair if it is missing. Takes the lock immediately, which
  /// suits pairs that are probably new.
  synchronized int add(long pair) {
    int known = find(pair);
    if (known != ABSENT) {
      return known;
    }
    int number = pairs.size();
    if (number > index.length - (index.length >> 2)) {
      grow();
    }
    pairs.add(pair);
    enter(index, pair, number);
    return number;
  }

  private void grow() {
    if (index.length == 1 << MAX_BITS) {
      throw new IllegalStateException(
          "the model is too large: a table of states is full at %,d entries; lower its bounds"
              .formatted(pairs.size()));
    }
    var larger = new int[2 * index.length];
    for (int number = 1; number < pairs.size(); number++) {
      enter(larger, pairs.get(number), number);
    }
    index = larger;
  }

  private static void enter(int[] table, long pair, int number) {
    int mask = table.length - 1;
    long hash = hash(pair);
    int slot = (int) hash & mask;
    while (table[slot] != 0) {
      slot = (slot + 1) & mask;
    }
    ENTRY.setRelease(table, slot, tag(hash, mask) | number);
  }

  private static int tag(long hash, int mask) {
    return (int) (hash >>> 32) & ~mask;
  }

  private static long hash(long pair) {
    long hash = pair * 0x9E3779B97F4A7C15L;
    hash = (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
    return hash ^ (hash >>> 32);
  }

  /// Returns the number of bytes that a resize of the hash index would allocate if `more` pairs
  /// were added, or 0 if they fit. This is the full size of the new index, because the old one
  /// stays in memory during the resize.
  synchronized long growth(int more) {
    long filled = (long) pairs.size() + more;
    return filled > index.length - (index.length >> 2)
        ? Layout.array(2L * index.length, Integer.BYTES)
        : 0;
  }

  /// Returns the table's heap usage in bytes.
  long bytes() {
    return pairBytes() + indexBytes();
  }

  synchronized long pairBytes() {
    return pairs.bytes();
  }

  long indexBytes() {
    return Layout.array(index.length, Integer.BYTES);
  }
}
