package tern.engine.walk;

import tern.engine.reflect.HashMixer;
import tern.engine.store.PairTable;

/// Counts the distinct states and steps that the fuzzer's walks have reached. It compares 64-bit
/// fingerprints, so the counts are statistics only: no verdict depends on them. Thread-safe.
public final class Census {
  private static final int MAX_STEPS = 20_000_000;

  private final PairTable states = new PairTable();
  private final PairTable steps = new PairTable();
  private volatile boolean closed;

  void add(int[] before, int step, int[] after) {
    if (!closed) {
      long from = fingerprint(before);
      long taken = HashMixer.mix(from, step);
      if (steps.find(taken) == PairTable.ABSENT) {
        states.intern(from);
        states.intern(fingerprint(after));
        if (steps.add(taken) >= MAX_STEPS) {
          close();
        }
      }
    }
  }

  static long fingerprint(int[] cells) {
    long hash = 0;
    for (int cell : cells) {
      hash = HashMixer.mix(hash, cell);
    }
    return hash;
  }

  void close() {
    closed = true;
  }

  /// Whether counting has stopped to save memory, in which case the counts are lower bounds.
  public boolean isClosed() {
    return closed;
  }

  /// Returns the number of distinct states reached.
  public int states() {
    return states.size();
  }

  /// Returns the number of distinct steps taken.
  public int steps() {
    return steps.size();
  }
}
