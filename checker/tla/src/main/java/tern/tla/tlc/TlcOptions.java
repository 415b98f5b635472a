package tern.tla.tlc;

/// The options of a TLC run.
///
/// @param workers the number of search threads; with one, the depth is exact and a counterexample
///   is a shortest one
/// @param deadlocks whether a state without successors is an error
/// @param megabytes the maximum heap, or 0 for Java's default
public record TlcOptions(int workers, boolean deadlocks, int megabytes) {
  public TlcOptions {
    if (workers < 1) {
      throw new IllegalArgumentException("workers must be at least 1: " + workers);
    }
  }

  /// Returns options with this many workers, no deadlock check and Java's default heap.
  public static TlcOptions workers(int workers) {
    return new TlcOptions(workers, /* deadlocks= */ false, JvmOptions.DEFAULT_HEAP);
  }
}
