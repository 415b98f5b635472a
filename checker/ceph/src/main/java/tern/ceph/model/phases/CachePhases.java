package tern.ceph.model.phases;

import static tern.kernel.cache.Freezing.isFreezing;
import static tern.kernel.cache.Freezing.isFrozen;

import tern.kernel.Dir;
import tern.kernel.Mds;

/// The names of the phases that describe a rank's copy of a dirfrag or an inode.
final class CachePhases {
  static final String REPLICA = "replica";
  static final String OWNER = "owner";
  static final String FREEZING = "owner, freezing";
  static final String FROZEN = "owner, frozen";

  private CachePhases() {}

  /// Returns the state of a dirfrag or an inode at its authoritative rank `m`: frozen, freezing or
  /// neither.
  ///
  /// @param d the dirfrag, or the dirfrag that contains the inode
  static String owned(Mds m, Dir d) {
    if (isFrozen(m, d)) {
      return FROZEN;
    }
    return isFreezing(m, d) ? FREEZING : OWNER;
  }
}
