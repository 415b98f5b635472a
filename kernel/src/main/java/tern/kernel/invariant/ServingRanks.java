package tern.kernel.invariant;

import tern.kernel.Mds;
import tern.kernel.cluster.Model;

/// The serving ranks: a rank serves if it has not halted, and is active or stopping in its own map.
///
/// TLA+: `Up_`.
final class ServingRanks {
  private ServingRanks() {}

  /// Whether a rank is running, and is active or stopping in its own map.
  static boolean isUp(Mds m) {
    return !m.halted() && m.map().isActiveOrStopping(m.rank());
  }

  /// Whether `m`, or a rank that `m` should have rejoined, may have been started again after a
  /// stop. The state does not record a past stop, so this holds for every later incarnation in a
  /// model with restarts. TLA+: `MayHaveRestarted`.
  static boolean mayHaveRestarted(Model model, Mds m) {
    return model.bounds().restarts() > 0 && m.incarnation() > 1;
  }
}
