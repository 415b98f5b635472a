package tern.kernel.cache;

import io.vavr.Tuple;
import io.vavr.Tuple2;
import io.vavr.collection.List;
import io.vavr.collection.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// Walks down the part of the tree that a rank holds, no further than what is asked for: the cost
/// is that of what is visited. The cache holds no dirfrag without the one above it, as far as a
/// walk goes.
///
/// @param enter whether a dirfrag is looked at
/// @param take whether it is then part of the result
/// @param descend whether the walk then goes on below it
record Walk(BiPredicate<Dir, Dirfrag> enter, Predicate<Dirfrag> take, Predicate<Dirfrag> descend) {
  /// A dirfrag and what inherits from it through dirfrags that are all `free`, which `d` need not
  /// be.
  static Region region(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return inheriting(tree, m, d, free).with(d, m.dirfrag(d));
  }

  /// The same without the dirfrag itself.
  static Region inheriting(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return new Walk((_, f) -> !f.isSubtreeRoot() && free.test(f), _ -> true, _ -> true)
        .below(tree, m, d);
  }

  /// The nearest subtree roots below a dirfrag.
  static TreeSet<Dir> bounds(Tree tree, Mds m, Dir d) {
    return new Walk((_, _) -> true, Dirfrag::isSubtreeRoot, f -> !f.isSubtreeRoot())
        .below(tree, m, d)
        .names();
  }

  /// The subtree roots below a dirfrag, except in and below `bounds`.
  static TreeSet<Dir> roots(Tree tree, Mds m, Dir d, TreeSet<Dir> bounds) {
    return new Walk((x, _) -> !bounds.contains(x), Dirfrag::isSubtreeRoot, _ -> true)
        .below(tree, m, d)
        .names();
  }

  /// The dirfrags at or below a dirfrag that take part in the freeze of that dirfrag.
  static Region members(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> member = f -> f.freeze().equals(d);
    var below = new Walk((_, _) -> true, member, _ -> true).below(tree, m, d);
    return member.test(m.dirfrag(d)) ? below.with(d, m.dirfrag(d)) : below;
  }

  /// The nearest dirfrags that inherit from a dirfrag without sharing its freeze.
  static TreeSet<Dir> outside(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> shares = f -> f.freeze().equals(d);
    return new Walk((_, f) -> !f.isSubtreeRoot(), shares.negate(), shares)
        .below(tree, m, d)
        .names();
  }

  /// What it takes below a dirfrag, in no particular order.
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
