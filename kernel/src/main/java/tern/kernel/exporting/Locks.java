package tern.kernel.exporting;

import static tern.kernel.cache.Authority.bounds;
import static tern.kernel.cache.Authority.inodeAuthority;
import static tern.kernel.cache.Authority.isInodeAuth;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Step;
import tern.kernel.pinning.Remote;

/// The locks that an export takes, and the auth pins that they require.
final class Locks {
  private Locks() {}

  /// Returns the dirfrags whose inodes an export of `d` locks: the path to `d`, and its bounds
  /// (nested subtree roots). TLA+: `LockSet`. Ceph: `Migrator::get_export_lock_set`.
  private static TreeSet<Dir> lockSet(Step t, Dir d) {
    return bounds(t.tree(), t.mds(), d).addAll(t.tree().path(d).tail());
  }

  /// Returns the locks that an export of `d` needs but that client requests currently hold. If
  /// nothing is locked, it returns early without computing the locks that the export needs. TLA+:
  /// `Blocked`.
  static TreeSet<Dir> blocked(Step t, Dir d) {
    return t.mds().locked().isEmpty()
        ? TreeSet.empty()
        : lockSet(t, d).filter(x -> t.mds().locked().containsKey(x));
  }

  /// Returns those of an export's `locks` that need an auth pin. Reef pins only the inode of `d`,
  /// and tries the other locks without pins. TLA+: `MustPin`.
  static TreeSet<Dir> mustPin(Step t, Dir d, TreeSet<Dir> locks) {
    return t.rules().reef() ? locks.filter(d::equals) : locks;
  }

  /// Returns the first of the `busy` locks that Reef tries without a pin. It tries the bounds, and
  /// then the ancestors from `d` upwards. TLA+: `FirstTried`. Ceph: `Locker::rdlock_try_set`,
  /// `try_rdlock_snap_layout`.
  static Dir firstTried(Step t, Dir d, TreeSet<Dir> busy) {
    var path = t.tree().path(d);
    return busy.removeAll(path).headOption().getOrElse(() -> path.findLast(busy::contains).get());
  }

  /// Returns the inodes for which an export of `d` must still request an auth pin from another
  /// rank. The export needs such a pin if it must lock an inode that another rank owns, and a
  /// client request holds that lock. TLA+: `AcquireLocks`.
  static TreeSet<Dir> wanted(Step t, Dir d, Remote remote) {
    return mustPin(t, d, blocked(t, d))
        .filter(x -> !isInodeAuth(t.tree(), t.mds(), x) && !remote.hasPinned(x));
  }

  /// Whether the inode of `x` has an ambiguous authority. TLA+: `AcquireLocks`.
  static boolean isUnclear(Step t, Dir x) {
    return inodeAuthority(t.tree(), t.mds(), x).isAmbiguous();
  }

  /// Returns the dirfrags that an export of `d` must auth-pin at this rank: the parent of each
  /// inode that it pins, if this rank owns that parent. TLA+: `PinSet`. Ceph:
  /// `Locker::acquire_locks`.
  static TreeSet<Dir> pinSet(Step t, Dir d) {
    return mustPin(t, d, lockSet(t, d))
        .map(x -> t.tree().parentOf(x))
        .filter(p -> t.mds().dirfrag(p).auth());
  }
}
