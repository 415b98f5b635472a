package tern.kernel.cluster;

import io.vavr.collection.Traversable;
import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cluster.Shape.Sizing;

/// Validates the parts of a [Shape]. Each check throws an [IllegalArgumentException] that names the
/// offending dirfrag or rank.
///
/// @param ranks the number of ranks
/// @param parent the parent of each dirfrag
record ShapeValidator(int ranks, TreeMap<Dir, Dir> parent) {
  /// Checks the number of ranks. The tree is checked separately, by [#requireTree].
  ShapeValidator {
    require(ranks > 0, "the number of ranks must be at least 1, not " + ranks);
  }

  /// Checks that every dirfrag is a descendant of the root.
  void requireTree() {
    require(parent.containsKey(Dir.ROOT), "the tree has no root " + Dir.ROOT);
    Dir lastParent = null;
    for (var link : parent) {
      var d = link._1;
      var above = link._2;
      boolean isRoot = d.equals(Dir.ROOT);
      // Siblings are usually adjacent in name order, so their parent is looked up only once.
      boolean isValid =
          isRoot ? above.equals(Dir.NONE) : above.equals(lastParent) || parent.containsKey(above);
      if (!isValid) {
        throw new IllegalArgumentException(
            d + " cannot be in \"" + above + "\": there is no such directory");
      }
      lastParent = isRoot ? null : above;
    }
    // A cycle needs a parent that does not sort before its child, so most trees skip this search.
    if (parent.exists(link -> link._2.compareTo(link._1) >= 0)) {
      parent.forEach(
          (d, _) -> require(isUnderRoot(d), d + " is inside itself: its parents form a cycle"));
    }
  }

  private boolean isUnderRoot(Dir d) {
    var above = d;
    for (int i = 0; i < parent.size() && !above.equals(Dir.ROOT); i++) {
      above = parent.get(above).get();
    }
    return above.equals(Dir.ROOT);
  }

  /// Checks that the root has an owner, and that `owner` names only existing dirfrags and ranks.
  void requireOwners(TreeMap<Dir, Rank> owner) {
    require(owner.containsKey(Dir.ROOT), Dir.ROOT + " has no owner");
    owner.forEach((d, r) -> {
      requireDir(d, "given an owner");
      requireRank(r, "the owner of " + d);
    });
  }

  void requireDirs(Traversable<Dir> dirs, String what) {
    dirs.forEach(d -> requireDir(d, what));
  }

  void requireDir(Dir d, String what) {
    require(parent.containsKey(d), d + " is " + what + ", but there is no such directory");
  }

  void requireRanks(Traversable<Rank> all, String what) {
    all.forEach(r -> requireRank(r, what));
  }

  void requireRank(Rank r, String what) {
    require(
        r.isSomebody() && r.number() < ranks,
        "rank " + r + " is " + what + ", but the ranks are 0 to " + (ranks - 1));
  }

  /// Checks that the ranks `from` and `to` exist and are different. `what` names the pair in an
  /// error message.
  void requireLink(Rank from, Rank to, String what) {
    requireRank(from, "the source of " + what);
    requireRank(to, "the target of " + what);
    require(!from.equals(to), "rank " + from + " is both source and target of " + what);
  }

  /// Checks that `sizing` gives a size to every dirfrag of the tree and to no other. Also checks
  /// that no size or size limit is negative.
  void requireSizes(Sizing sizing) {
    if (!parent.corresponds(
        sizing.size(), (link, size) -> link._1.equals(size._1) && size._2 >= 0)) {
      parent.keySet().forEach(d -> require(sizing.size().containsKey(d), d + " has no size"));
      sizing
          .size()
          .forEach((d, size) -> {
            requireDir(d, "given a size");
            require(size >= 0, "the size of " + d + " must not be negative: " + size);
          });
    }
    sizing
        .resizes()
        .add(sizing.maxSize())
        .forEach(max -> require(max >= 0, "the size limit must not be negative: " + max));
  }

  private static void require(boolean valid, String message) {
    if (!valid) {
      throw new IllegalArgumentException(message);
    }
  }
}
