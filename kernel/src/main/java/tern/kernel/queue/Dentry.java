package tern.kernel.queue;

/// A directory entry, reduced to the properties that determine its size in an export.
///
/// Ceph: `CDentry` and its linkage.
public sealed interface Dentry {
  /// Returns the length of the entry's name in bytes.
  int nameLength();

  /// An entry that records that a name does not exist. Ceph: a null linkage.
  record Null(int nameLength) implements Dentry {}

  /// A hard link to an inode that is stored elsewhere. Ceph: a remote linkage.
  record Remote(int nameLength) implements Dentry {}

  /// An entry that holds its inode.
  ///
  /// @param caps the number of clients with a cap on the inode
  record Primary(int nameLength, int caps) implements Dentry {}
}
