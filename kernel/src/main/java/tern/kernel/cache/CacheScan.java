package tern.kernel.cache;

import io.vavr.Tuple2;
import io.vavr.collection.List;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// The fast path of a [Walk] over a large part of the cache: one pass in name order instead of a
/// look-up for each dirfrag. `WalkProperties` compares the two.
final class CacheScan {
  /// The approximate cost of one look-up in a large cache, as a multiple of the cost of scanning
  /// one entry.
  private static final int LOOK_UP = 16;

  private CacheScan() {}

  /// Whether one scan of the whole cache is faster than looking up each dirfrag below `d`. False if
  /// the tree's names are not paths, which the scan requires.
  static boolean isFaster(Tree tree, Mds m, Dir d) {
    int many = m.cache().size() / LOOK_UP;
    return many >= LOOK_UP && tree.paths() && count(tree, d, many) >= many;
  }

  /// Counts the dirfrags at and below `d`, and stops at `enough`.
  private static int count(Tree tree, Dir d, int enough) {
    int size = 1;
    for (var rest = tree.childrenOf(d).iterator(); size < enough && rest.hasNext(); ) {
      size += count(tree, rest.next(), enough - size);
    }
    return size;
  }

  /// Returns the dirfrags below `d` that `walk` selects, in one pass over the cache. Each dirfrag's
  /// name must be its path, so that its descendants are adjacent in name order and come after it.
  /// The local stack `closed` holds the path prefixes to skip, with the prefix that the pass
  /// reaches next on top.
  static Region below(Walk walk, Mds m, Dir d) {
    var inside = d.equals(Dir.ROOT) ? "/" : d.path() + "/";
    List<Tuple2<Dir, Dirfrag>> all = List.empty();
    List<String> closed = List.empty();
    for (var held : m.cache()) {
      boolean enters = walk.enter().test(held._1, held._2);
      boolean takes = enters && walk.take().test(held._2);
      boolean closes = !enters || !walk.descend().test(held._2);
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
    return new Region(all.reverse());
  }
}
