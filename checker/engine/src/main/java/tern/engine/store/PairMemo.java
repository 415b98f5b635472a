package tern.engine.store;

import java.util.function.Supplier;

/// A cache that holds a natural number for each pair of ids. Threads that store a number for one
/// pair must agree on it. Thread-safe.
public final class PairMemo {
  /// The result of [#find] for a pair that has no number.
  public static final int UNKNOWN = IntArray.NO_ID;

  private final PairTable pairs = new PairTable();
  private final IntArray results = new IntArray();

  /// Returns the number of a pair, or [#UNKNOWN].
  public int find(int a, int b) {
    return results.getId(pairs.find(PairTable.pair(a, b))); // no number has the index ABSENT
  }

  public void put(int a, int b, int number) {
    results.setId(pairs.add(PairTable.pair(a, b)), number);
  }

  /// Returns the number of a pair, and computes it if there is none.
  public int get(int a, int b, Supplier<Integer> compute) {
    int pair = pairs.intern(a, b);
    if (results.getId(pair) == UNKNOWN) {
      results.setId(pair, SlowPath.call(compute));
    }
    return results.getId(pair);
  }
}
