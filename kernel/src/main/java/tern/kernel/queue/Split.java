package tern.kernel.queue;

import io.vavr.collection.Vector;
import tern.kernel.Dir;

/// The decision whether to export a subtree whole, or some of its descendants separately.
///
/// TLA+: `MaybeSplitExport`. Ceph: `Migrator::maybe_split_export`.
public sealed interface Split {
  /// The whole subtree is exported.
  ///
  /// @param size its estimated size
  record Whole(int size) implements Split {}

  /// Only these descendants are exported for now. The list is empty if nothing can be exported:
  /// every dirfrag is either being exported already, or has a descendant that is.
  record Parts(Vector<Dir> dirs) implements Split {}

  /// Searches a subtree depth first until it has found enough for one export. A dirfrag with a
  /// descendant that is being exported is not taken whole, since it could not freeze until that
  /// export ends. TLA+: `MaybeSplitExport`. Ceph: `Migrator::maybe_split_export`.
  ///
  /// @param maxSize the size at which a subtree is too large to be exported whole
  /// @param nullOkay whether the result may be empty, as it may for a part of an earlier split
  static Split maybeSplitExport(Nesting tree, Dir d, int maxSize, boolean nullOkay) {
    var end = new Search(tree, maxSize).look(d, Search.Seen.NOTHING);
    var dirs = end.stopped() ? end.results().appendAll(end.parts()) : end.results();
    return dirs.isEmpty() && (end.skipped() == 0 || !nullOkay)
        ? new Whole(end.found() + end.skipped())
        : new Parts(dirs);
  }
}
