package tern.kernel.cache;

/// A reason for which the migrator keeps an inode in the cache. TLA+: the members of `inodes[d]`.
public enum Pin {
  /// An import of the inode's dirfrag has begun. Ceph: `CInode::PIN_IMPORTING`.
  IMPORTING,
  /// The inode's dirfrag is a bound (nested subtree root) of an import. Ceph:
  /// `CInode::PIN_STICKYDIRS`.
  STICKY
}
