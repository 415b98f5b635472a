package tern.checker.value;

import java.util.Arrays;

/// Hashes the values that have parts.
final class Hashes {
  private Hashes() {}

  /// Combines the hashes of some parts. The result is scrambled, since a plain polynomial would
  /// give `f[1][2]` and `f[2][1]` the same weight, and most states of a spec would then collide.
  static int of(int seed, Value[] parts) {
    int hash = (31 * Arrays.hashCode(parts) + seed) * 0x9E3779B1;
    return hash ^ (hash >>> 15);
  }
}
