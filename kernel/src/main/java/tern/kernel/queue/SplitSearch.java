package tern.kernel.queue;

import io.vavr.collection.Vector;
import tern.kernel.Dir;

/// The depth-first search that chooses which parts of a subtree to export. A dirfrag is *busy* if
/// it is being exported, and *complete* if none of its descendants is busy.
///
/// @param tree the tree to search
/// @param maxSize the size at which a subtree is too large to be exported whole
record SplitSearch(Nesting tree, int maxSize) {
  /// The state of the search: its totals so far, and what it knows of the dirfrag that it is
  /// visiting. TLA+: the `s` of `Look`. Ceph: `LevelData`.
  ///
  /// @param found the total size of the complete dirfrags visited
  /// @param skipped the total size of the other dirfrags visited
  /// @param results the dirfrags already chosen to be exported separately
  /// @param stopped whether the search has found enough for one export
  /// @param complete whether nothing below the current dirfrag is busy
  /// @param parts the roots of the largest complete subtrees below the current dirfrag; once the
  ///   search has stopped, this includes those below the descendants that it had only partly
  ///   visited
  /// @param size the size of the current dirfrag plus the sizes of its complete child subtrees
  record Seen(
      int found,
      int skipped,
      Vector<Dir> results,
      boolean stopped,
      boolean complete,
      Vector<Dir> parts,
      int size) {
    static final Seen NOTHING =
        new Seen(
            /* found= */ 0,
            /* skipped= */ 0,
            /* results= */ Vector.empty(),
            /* stopped= */ false,
            /* complete= */ true,
            /* parts= */ Vector.empty(),
            /* size= */ 0);

    /// Begins the visit of a dirfrag of size `own`.
    private Seen enter(int own) {
      return new Seen(
          found, skipped, results, /* stopped= */ false, /* complete= */ true, Vector.empty(), own);
    }

    /// Notes that a child of the current dirfrag is busy.
    private Seen unfinished() {
      return new Seen(found, skipped, results, stopped, /* complete= */ false, parts, size);
    }

    /// Ends the visit of a complete dirfrag of size `own`.
    private Seen count(int own) {
      return new Seen(
          found + own, skipped, results, /* stopped= */ false, /* complete= */ true, parts, size);
    }

    /// Ends the visit of an incomplete dirfrag, whose parts are then exported separately.
    private Seen skip(int own) {
      return new Seen(
          found,
          skipped + own,
          results.appendAll(parts),
          /* stopped= */ false,
          /* complete= */ false,
          parts,
          size);
    }

    private Seen stop() {
      return new Seen(found, skipped, results, /* stopped= */ true, complete, parts, size);
    }
  }

  /// Searches `d` and its descendants for parts to export. The search stops without selecting the
  /// subtree at `d` as a whole if two conditions hold: that subtree has a size of at least
  /// `maxSize`, and the parts found so far add up to more than half of `maxSize`. TLA+: `Look`.
  Seen look(Dir d, Seen before) {
    int own = tree.size(d);
    var all = tree.nested(d).foldLeft(before.enter(own), this::take);
    if (all.stopped()) {
      return all;
    }
    if (!all.complete()) {
      return all.skip(own);
    }
    boolean tooLarge = all.size() >= maxSize && 2L * all.found() > maxSize;
    return tooLarge ? all.stop() : all.count(own);
  }

  /// Continues the search with one child of the current dirfrag. TLA+: `take` of `Look`.
  private Seen take(Seen outer, Dir nested) {
    if (outer.stopped()) {
      return outer;
    }
    return tree.busy(nested) ? outer.unfinished() : leave(outer, nested, look(nested, outer));
  }

  /// Returns the state of the search after it has visited the child dirfrag `nested`. It merges
  /// `inner`, the state at that child, into `outer`, the state at its parent. The search stops once
  /// the parts found add up to `maxSize`. TLA+: `leave` of `Look`.
  private Seen leave(Seen outer, Dir nested, Seen inner) {
    var whole = !inner.stopped() && inner.complete();
    var parts = outer.parts();
    if (inner.stopped()) {
      parts = parts.appendAll(inner.parts());
    } else if (whole) {
      parts = parts.append(nested);
    }
    return new Seen(
        inner.found(),
        inner.skipped(),
        inner.results(),
        inner.stopped() || inner.found() >= maxSize,
        outer.complete() && inner.complete(),
        parts,
        whole ? outer.size() + inner.size() : outer.size());
  }
}
