package tern.kernel.cache;

import io.vavr.Tuple;
import io.vavr.Tuple2;
import io.vavr.collection.List;
import io.vavr.collection.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// A walk down the cached part of the directory tree, whose cost depends only on the dirfrags that
/// it visits. It relies on the parent of each cached dirfrag being cached too.
///
/// @param enter whether to visit a dirfrag
/// @param take whether to add a visited dirfrag to the result
/// @param descend whether to continue below a visited dirfrag
record CacheWalk(
    BiPredicate<Dir, Dirfrag> enter, Predicate<Dirfrag> take, Predicate<Dirfrag> descend) {
  /// Returns `d` and the dirfrags below it that inherit its authority. The walk skips each dirfrag
  /// that fails the predicate `free`, with all its descendants. `d` itself is not tested.
  static Region region(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return inheriting(tree, m, d, free).with(d, m.dirfrag(d));
  }

  /// Returns the dirfrags below `d` that inherit its authority. This is the result of [#region]
  /// without `d` itself.
  static Region inheriting(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return new CacheWalk((_, f) -> !f.isSubtreeRoot() && free.test(f), _ -> true, _ -> true)
        .below(tree, m, d);
  }

  /// Returns the nearest subtree roots below a dirfrag.
  static TreeSet<Dir> bounds(Tree tree, Mds m, Dir d) {
    return new CacheWalk((_, _) -> true, Dirfrag::isSubtreeRoot, f -> !f.isSubtreeRoot())
        .below(tree, m, d)
        .names();
  }

  /// Returns all subtree roots below `d`, except the members of `bounds` and their descendants.
  static TreeSet<Dir> roots(Tree tree, Mds m, Dir d, TreeSet<Dir> bounds) {
    return new CacheWalk((x, _) -> !bounds.contains(x), Dirfrag::isSubtreeRoot, _ -> true)
        .below(tree, m, d)
        .names();
  }

  /// Returns the dirfrags that are freezing or frozen as part of the subtree at `d`.
  static Region members(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> member = f -> f.freeze().equals(d);
    var below = new CacheWalk((_, _) -> true, member, _ -> true).below(tree, m, d);
    return member.test(m.dirfrag(d)) ? below.with(d, m.dirfrag(d)) : below;
  }

  /// Returns the topmost dirfrags that the freeze of subtree `d` leaves out. These lie below `d`
  /// and inherit its authority, but are not part of its freeze.
  static TreeSet<Dir> outside(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> shares = f -> f.freeze().equals(d);
    return new CacheWalk((_, f) -> !f.isSubtreeRoot(), shares.negate(), shares)
        .below(tree, m, d)
        .names();
  }

  /// Returns the dirfrags below `d` that this walk selects, in no particular order.
  private Region below(Tree tree, Mds m, Dir d) {
    return CacheScan.isFaster(tree, m, d)
        ? CacheScan.below(this, m, d)
        : new Region(byLookUp(List.empty(), tree, m, d));
  }

  List<Tuple2<Dir, Dirfrag>> byLookUp(List<Tuple2<Dir, Dirfrag>> found, Tree tree, Mds m, Dir d) {
    var all = found;
    for (var x : tree.childrenOf(d)) {
      var f = m.cache().get(x).getOrNull();
      if (f != null && enter.test(x, f)) {
        all = take.test(f) ? all.prepend(Tuple.of(x, f)) : all;
        all = descend.test(f) ? byLookUp(all, tree, m, x) : all;
      }
    }
    return all;
  }
}
