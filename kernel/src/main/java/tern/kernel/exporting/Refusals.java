package tern.kernel.exporting;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cache.Dirfrag.Flag;

/// The conditions under which a rank silently refuses to start an export.
public final class Refusals {
  private Refusals() {}

  /// Whether an export of `d` to `dest` may start. The conditions are not checked again once it has
  /// started. The test for a degraded cluster comes last, because it scans all ranks. TLA+:
  /// `MayExport`. Ceph: `Migrator::export_dir`.
  public static boolean mayExport(Rules rules, Mds m, Dir d, Rank dest) {
    return !pinnedElsewhere(rules, m, d, dest)
        && !servesNobody(m)
        && !m.readonly()
        && !takesNothing(m, dest)
        && !isSystem(d)
        && !isInFreeze(m, d)
        && !isExporting(m, d)
        && !m.map().isDegraded();
  }

  /// Whether the administrator has pinned `d` to a rank other than `dest`. A stopping rank ignores
  /// such pins, and Reef ignores them for an empty dirfrag. TLA+: `PinnedElsewhere`. Ceph:
  /// `CInode::is_exportable`.
  private static boolean pinnedElsewhere(Rules rules, Mds m, Dir d, Rank dest) {
    var pin = rules.exportPin(d);
    return m.state() != State.STOPPING
        && !pin.equals(Rank.NONE)
        && !pin.equals(dest)
        && !(rules.reef() && m.dirfrag(d).isEmpty());
  }

  /// Whether this rank is neither active nor stopping, and so cannot export. TLA+: `ServesNobody`.
  private static boolean servesNobody(Mds m) {
    return !m.map().isActiveOrStopping(m.rank());
  }

  /// Whether rank `dest` is not active, and so cannot import. TLA+: `TakesNothing`. Ceph:
  /// `MDSMap::is_active`.
  private static boolean takesNothing(Mds m, Rank dest) {
    return m.map().stateOf(dest) != State.ACTIVE;
  }

  /// Whether `d` is a system directory, which is never exported. In the model only the root is one.
  /// TLA+: `IsSystem`. Ceph: `CInode::is_system`.
  private static boolean isSystem(Dir d) {
    return d.equals(Dir.ROOT);
  }

  /// Whether dirfrag `d` is freezing or frozen. TLA+: `IsInFreeze`. Ceph: `CDir::is_frozen`,
  /// `is_freezing`.
  private static boolean isInFreeze(Mds m, Dir d) {
    return m.dirfrag(d).inFreeze();
  }

  /// Whether dirfrag `d` is already the root of an export. TLA+: `IsExporting`.
  private static boolean isExporting(Mds m, Dir d) {
    return m.dirfrag(d).state().contains(Flag.EXPORTING);
  }
}
