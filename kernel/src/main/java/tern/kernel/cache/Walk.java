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
  /// A look-up in a large cache costs about as much as so many steps of a pass through it.
  private static final int LOOK_UP = 16;

  /// A dirfrag and what inherits from it through dirfrags that are all `free`, which `d` need not
  /// be.
  static List<Tuple2<Dir, Dirfrag>> region(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return inheriting(tree, m, d, free).prepend(Tuple.of(d, m.dirfrag(d)));
  }

  /// The same without the dirfrag itself.
  static List<Tuple2<Dir, Dirfrag>> inheriting(Tree tree, Mds m, Dir d, Predicate<Dirfrag> free) {
    return new Walk((_, f) -> !f.isSubtreeRoot() && free.test(f), _ -> true, _ -> true)
        .below(tree, m, d);
  }

  /// The nearest subtree roots below a dirfrag.
  static TreeSet<Dir> bounds(Tree tree, Mds m, Dir d) {
    return names(
        new Walk((_, _) -> true, Dirfrag::isSubtreeRoot, f -> !f.isSubtreeRoot())
            .below(tree, m, d));
  }

  /// The subtree roots below a dirfrag, except in and below `bounds`.
  static TreeSet<Dir> roots(Tree tree, Mds m, Dir d, TreeSet<Dir> bounds) {
    return names(
        new Walk((x, _) -> !bounds.contains(x), Dirfrag::isSubtreeRoot, _ -> true)
            .below(tree, m, d));
  }

  /// The dirfrags at or below a dirfrag that take part in the freeze of that dirfrag.
  static List<Tuple2<Dir, Dirfrag>> members(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> member = f -> f.freeze().equals(d);
    var below = new Walk((_, _) -> true, member, _ -> true).below(tree, m, d);
    return member.test(m.dirfrag(d)) ? below.prepend(Tuple.of(d, m.dirfrag(d))) : below;
  }

  /// The nearest dirfrags that inherit from a dirfrag without sharing its freeze.
  static TreeSet<Dir> outside(Tree tree, Mds m, Dir d) {
    Predicate<Dirfrag> shares = f -> f.freeze().equals(d);
    return names(new Walk((_, f) -> !f.isSubtreeRoot(), shares.negate(), shares).below(tree, m, d));
  }

  static TreeSet<Dir> names(List<Tuple2<Dir, Dirfrag>> found) {
    return found.foldLeft(TreeSet.empty(), (all, held) -> all.add(held._1));
  }

  /// What it takes below a dirfrag, in no particular order.
  private List<Tuple2<Dir, Dirfrag>> below(Tree tree, Mds m, Dir d) {
    int many = m.cache().size() / LOOK_UP;
    return many >= LOOK_UP && tree.paths() && count(tree, d, many) >= many
        ? byPass(m, d)
        : byLookUp(List.empty(), tree, m, d);
  }

  /// The size of a tree, if it is less than `enough`.
  private static int count(Tree tree, Dir d, int enough) {
    int size = 1;
    for (var rest = tree.childrenOf(d).iterator(); size < enough && rest.hasNext(); ) {
      size += count(tree, rest.next(), enough - size);
    }
    return size;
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

  /// The same in one pass through the cache. Where names are paths, all that is below a dirfrag
  /// stands together, somewhere after it; `closed` has the prefixes to skip, the next one first.
  List<Tuple2<Dir, Dirfrag>> byPass(Mds m, Dir d) {
    var inside = d.equals(Dir.ROOT) ? "/" : d.path() + "/";
    List<Tuple2<Dir, Dirfrag>> all = List.empty();
    List<String> closed = List.empty();
    for (var held : m.cache()) {
      boolean enters = enter.test(held._1, held._2);
      boolean takes = enters && take.test(held._2);
      boolean closes = !enters || !descend.test(held._2);
      if ((takes || closes) && held._1.path().startsWith(inside) && !held._1.equals(d)) {
        var path = held._1.path();
        while (!closed.isEmpty()
            && path.compareTo(closed.head()) > 0
            && !path.startsWith(closed.head())) {
          closed = closed.tail();
        }
        if (closed.isEmpty() || !path.startsWith(closed.head())) {
          all = takes ? all.prepend(held) : all;
          closed = closes ? closed.prepend(path + "/") : closed;
        }
      }
    }
    return all.reverse();
  }
}
