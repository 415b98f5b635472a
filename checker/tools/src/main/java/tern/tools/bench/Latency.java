package tern.tools.bench;

/// Measures memory latency with a chain of dependent reads from an array larger than the
/// processor's caches. The explorer spends most of its time on such reads, and their latency can
/// differ severalfold between machines with the same processor name.
final class Latency {
  private static final int BITS = 26;
  private static final int MASK = (1 << BITS) - 1;

  /// The multiplier of the linear congruential generator that determines the order of the reads.
  /// With `SUMMAND` as its increment, the generator has the full period, 2^BITS (Hull-Dobell
  /// theorem).
  private static final int FACTOR = 1_664_525;

  private static final int SUMMAND = 1_013_904_223;
  private static final int READS = 2_000_000;

  private Latency() {}

  /// Returns the mean time of one read from a 256 MB array, in nanoseconds.
  static double measure() {
    var next = new int[1 << BITS];
    for (int i = 0; i < next.length; i++) {
      next[i] = (i * FACTOR + SUMMAND) & MASK;
    }
    int from = walk(next, 0); // warms up the JIT compiler
    long begin = System.nanoTime();
    int to = walk(next, from);
    long took = System.nanoTime() - begin;
    if (to == from) {
      throw new IllegalStateException("the chain of " + READS + " reads ended where it began");
    }
    return (double) took / READS;
  }

  private static int walk(int[] next, int from) {
    int at = from;
    for (int i = 0; i < READS; i++) {
      at = next[at];
    }
    return at;
  }
}
