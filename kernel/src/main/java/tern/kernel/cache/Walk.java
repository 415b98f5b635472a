package tern.kernel.cache;

import io.vavr.collection.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// Walks down the part of the tree that a rank holds, no further than what is asked for: the cost
/// is that of what is visited. The cache holds no dirfrag without the one above it, as far as a
/// walk goes.
final class Walk {
  private Walk() {}

  /// A dirfrag and what inherits from it through dirfrags that are all `free`, which `d` need not
  /// be.
  static TreeSet<Dir> region(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return into(
        TreeSet.of(d),
        tree,
        m,
        d,
        (_, f) -> !f.isSubtreeRoot() && free.test(f),
        _ -> true,
        _ -> true);
  }

  /// The nearest subtree roots below a dirfrag.
  static TreeSet<Dir> bounds(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> root = Dirfrag::isSubtreeRoot;
    return into(TreeSet.empty(), tree, m, d, (_, _) -> true, root, root.negate());
  }

  /// The subtree roots below a dirfrag, except in and below `bounds`.
  static TreeSet<Dir> roots(Tree tree, Mds m, Dir d, TreeSet<Dir> bounds) {
    return into(
        TreeSet.empty(),
        tree,
        m,
        d,
        (x, _) -> !bounds.contains(x),
        Dirfrag::isSubtreeRoot,
        _ -> true);
  }

  /// The dirfrags at or below a dirfrag that take part in the freeze of that dirfrag.
  static TreeSet<Dir> members(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> member = f -> f.freeze().equals(d);
    TreeSet<Dir> self = member.test(m.dirfrag(d)) ? TreeSet.of(d) : TreeSet.empty();
    return into(self, tree, m, d, (_, _) -> true, member, _ -> true);
  }

  /// The nearest dirfrags that inherit from a dirfrag without sharing its freeze.
  static TreeSet<Dir> outside(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> shares = f -> f.freeze().equals(d);
    return into(TreeSet.empty(), tree, m, d, (_, f) -> !f.isSubtreeRoot(), shares.negate(), shares);
  }

  private static TreeSet<Dir> into(
      TreeSet<Dir> found,
      Tree tree,
      Mds m,
      Dir d,
      BiPredicate<Dir, Dirfrag> enter,
      Predicate<Dirfrag> take,
      Predicate<Dirfrag> descend) {
    var all = found;
    for (var x : tree.childrenOf(d)) {
      var f = m.cache().get(x).getOrNull();
      if (f != null && enter.test(x, f)) {
        all = take.test(f) ? all.add(x) : all;
        all = descend.test(f) ? into(all, tree, m, x, enter, take, descend) : all;
      }
    }
    return all;
  }
}
