package tern.engine.reflect;

/// Combines numbers into 64-bit hashes that are the same in every JVM.
public final class HashMixer {
  private HashMixer() {}

  /// Combines a hash with one more number. Corpora store the results, so they must not change.
  public static long mix(long hash, long number) {
    long mixed = (hash + number + 1) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }
}
