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

  /// Whether an export of `d` to `dest` may start. The conditions are not checked again later. The
  /// last one scans all ranks, which is why it comes last. TLA+: `MayExport`. Ceph:
  /// `Migrator::export_dir`.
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
  /// such pins. TLA+: `PinnedElsewhere`. Ceph: `CInode::is_exportable`.
  private static boolean pinnedElsewhere(Rules rules, Mds m, Dir d, Rank dest) {
    var pin = rules.exportPin(d);
    return m.state() != State.STOPPING && !pin.equals(Rank.NONE) && !pin.equals(dest);
  }

  /// TLA+: `ServesNobody`.
  private static boolean servesNobody(Mds m) {
    return !m.map().isActiveOrStopping(m.rank());
  }

  /// TLA+: `TakesNothing`. Ceph: `MDSMap::is_active`.
  private static boolean takesNothing(Mds m, Rank dest) {
    return m.map().stateOf(dest) != State.ACTIVE;
  }

  /// TLA+: `IsSystem`. Ceph: `CInode::is_system`.
  private static boolean isSystem(Dir d) {
    return d.equals(Dir.ROOT);
  }

  /// TLA+: `IsInFreeze`. Ceph: `CDir::is_frozen`, `is_freezing`.
  private static boolean isInFreeze(Mds m, Dir d) {
    return m.dirfrag(d).inFreeze();
  }

  /// TLA+: `IsExporting`.
  private static boolean isExporting(Mds m, Dir d) {
    return m.dirfrag(d).state().contains(Flag.EXPORTING);
  }
}
