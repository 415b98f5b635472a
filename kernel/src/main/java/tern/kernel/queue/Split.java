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

  /// The decision to export only the descendants in `dirs` for now. The list is empty if nothing
  /// can be exported: every dirfrag is either being exported already, or has a descendant that is.
  record Parts(Vector<Dir> dirs) implements Split {}

  /// Decides whether to export the subtree at `d` whole or in parts. A depth-first search collects
  /// parts until they are large enough for one export. A dirfrag is not exported whole if one of
  /// its descendants is being exported, since it could not freeze until that export ends. TLA+:
  /// `MaybeSplitExport`. Ceph: `Migrator::maybe_split_export`.
  ///
  /// @param maxSize the size at which a subtree is too large to be exported whole
  /// @param nullOkay whether the result may have no parts; true if `d` is itself a part of an
  ///   earlier split
  static Split maybeSplitExport(Nesting tree, Dir d, int maxSize, boolean nullOkay) {
    var end = new SplitSearch(tree, maxSize).look(d, SplitSearch.Seen.NOTHING);
    var dirs = end.stopped() ? end.results().appendAll(end.parts()) : end.results();
    return dirs.isEmpty() && (end.skipped() == 0 || !nullOkay)
        ? new Whole(end.found() + end.skipped())
        : new Parts(dirs);
  }
}
