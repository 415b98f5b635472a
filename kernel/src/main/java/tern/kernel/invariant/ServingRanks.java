package tern.kernel.invariant;

import tern.kernel.Mds;

/// The serving ranks: a rank serves if it has not halted, and is active or stopping in its own map.
///
/// TLA+: `Servers`.
final class ServingRanks {
  private ServingRanks() {}

  /// Whether a rank is running, and is active or stopping in its own map.
  static boolean isUp(Mds m) {
    return !m.halted() && m.map().isActiveOrStopping(m.rank());
  }
}
