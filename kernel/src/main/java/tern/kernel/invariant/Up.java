package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import tern.kernel.Mds;
import tern.kernel.Rank;

/// The serving ranks: a rank serves if it has not halted, and is active or stopping in its own map.
///
/// TLA+: `Up_`.
final class Up {
  private Up() {}

  /// Whether a rank is running, and is active or stopping in its own map.
  static boolean isUp(Mds m) {
    return !m.halted() && m.map().isActiveOrStopping(m.rank());
  }

  /// Returns the serving ranks, in ascending order.
  static Vector<Mds> among(TreeMap<Rank, Mds> mds) {
    return mds.valuesIterator().filter(Up::isUp).toVector();
  }
}
