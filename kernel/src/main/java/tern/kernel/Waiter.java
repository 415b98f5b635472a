package tern.kernel;

import io.vavr.collection.TreeSet;
import lombok.With;

/// A continuation that waits until a condition has occurred at every dirfrag in a set.
///
/// TLA+: a record of `waiting`. Ceph: `MDSCacheObject::add_waiter`, gathers.
///
/// @param on the condition to wait for
/// @param dirs the dirfrags at which the condition has not occurred yet
/// @param context the continuation to queue when `dirs` is empty
public record Waiter(On on, @With TreeSet<Dir> dirs, Context context) {
  /// The conditions that a continuation can wait for, named as in the spec.
  public enum On {
    /// The subtree is frozen. Ceph: `CDir::WAIT_FROZEN`.
    Frozen,
    /// The subtree has unfrozen. Ceph: `CDir::WAIT_UNFREEZE`.
    Unfreeze,
    /// The subtree has one authority again. Ceph: `CDir::WAIT_SINGLEAUTH`.
    SingleAuth,
    /// The inode is in the cache. Ceph: `CDir::WAIT_DENTRY`.
    Dentry,
    /// The dirfrag is in the cache. Ceph: `CInode::WAIT_DIR`.
    Dir,
    /// The inode's lock is free. Ceph: `SimpleLock::WAIT_STABLE`.
    Lock,
    /// The rank has received another MDS map. Ceph: `MDSRank::wait_for_mdsmap`.
    Map,
    /// The inode's dentry is committed. Ceph: `CDir::WAIT_CREATED`.
    Created,
    /// This rank is active. Ceph: `MDSRank::wait_for_active`.
    Active,
    /// A client that has no session connects. Ceph: `MDSRank::wait_for_any_client_connection`.
    Connection,
    /// The inode's scatter locks can be write-locked. Ceph: `SimpleLock::WAIT_STABLE`.
    Scatter
  }

  /// Whether this waiter still waits for the condition `what` at dirfrag `d`.
  public boolean waits(On what, tern.kernel.Dir d) {
    return on == what && dirs.contains(d);
  }
}
