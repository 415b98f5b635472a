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

  /// Returns the dirfrags whose inodes an export of `d` locks: the path to `d`, and its bounds.
  /// TLA+: `LockSet`. Ceph: `Migrator::get_export_lock_set`.
  private static TreeSet<Dir> lockSet(Step t, Dir d) {
    return bounds(t.tree(), t.mds(), d).addAll(t.tree().path(d).tail());
  }

  /// Returns the locks of an export of `d` that a client request holds. Skips the search for bounds
  /// if nothing is locked. TLA+: `Blocked`.
  static TreeSet<Dir> blocked(Step t, Dir d) {
    return t.mds().locked().isEmpty()
        ? TreeSet.empty()
        : lockSet(t, d).filter(x -> t.mds().locked().containsKey(x));
  }

  /// Returns the blocked locks on replicas for which the export still needs an auth pin at the
  /// inode's authority. TLA+: `AcquireLocks`.
  static TreeSet<Dir> wanted(Step t, Dir d, Remote remote) {
    return blocked(t, d).filter(x -> !isInodeAuth(t.tree(), t.mds(), x) && !remote.hasPinned(x));
  }

  /// Whether the inode of `x` has an ambiguous authority. TLA+: `AcquireLocks`.
  static boolean isUnclear(Step t, Dir x) {
    return inodeAuthority(t.tree(), t.mds(), x).isAmbiguous();
  }

  /// Returns the dirfrags that the export's request must pin: the parents of its locks that this
  /// rank owns. TLA+: `PinSet`. Ceph: `Locker::acquire_locks`.
  static TreeSet<Dir> pinSet(Step t, Dir d) {
    return lockSet(t, d).map(x -> t.tree().parentOf(x)).filter(p -> t.mds().dirfrag(p).auth());
  }
}
