package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// The part of a rank's state that the invariant `ExportMovesInv` reads. All ranks at which
/// something may have interfered with an export have the same value.
///
/// @param exporter whether the rank has begun exactly one export, and nothing has interfered here
/// @param idle whether the rank is active and has begun no export, and nothing has interfered here
/// @param firstOwners the initial owners of the dirfrags that the rank owns now
record ExportResult(boolean exporter, boolean idle, TreeSet<Rank> firstOwners) {
  private static final ExportResult DISTURBED =
      new ExportResult(/* exporter= */ false, /* idle= */ false, TreeSet.empty());

  static ExportResult of(Model model, Mds m) {
    var bounds = model.bounds();
    boolean disturbed =
        bounds.locks() > 0
            || bounds.waiters() > 0
            || bounds.requests() > 0
            || bounds.lapses() > 0
            || !model.shape().untargeted().isEmpty()
            || m.lastTid() > 1
            || m.incarnation() > 1
            || m.halted()
            || m.readonly();
    if (disturbed) {
      return DISTURBED;
    }
    var owned = m.cache().iterator().filter(held -> held._2.auth());
    return new ExportResult(
        m.lastTid() == 1,
        m.lastTid() == 0 && m.state() == MdsMap.State.ACTIVE,
        TreeSet.ofAll(owned.map(held -> model.shape().ownerAtStart(held._1))));
  }

  /// Checks `ExportMovesInv`, whose meaning [Invariants] states.
  static boolean exportMovesInv(Model model, TreeMap<Rank, ExportResult> ranks) {
    return ranks
        .filterValues(ExportResult::exporter)
        .keySet()
        .forAll(r -> {
          var others = ranks.remove(r).values();
          return !others.forAll(ExportResult::idle)
              || others.exists(other -> other.firstOwners.contains(r));
        });
  }
}
