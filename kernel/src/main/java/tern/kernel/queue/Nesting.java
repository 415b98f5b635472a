package tern.kernel.queue;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;

/// The view of a directory tree that [Split] needs: its structure, its sizes, and its exports in
/// progress.
///
/// Ceph: `CDir`, `CInode::get_nested_dirfrags`.
public interface Nesting {
  /// Returns the children of a dirfrag that the search visits, none of which is a subtree root.
  /// TLA+: `Searched`.
  TreeSet<Dir> nested(Dir d);

  /// Returns the size of a dirfrag, excluding its descendants. TLA+: `Size`.
  int size(Dir d);

  /// Whether a dirfrag is being exported. TLA+: `Busy`.
  boolean busy(Dir d);
}
