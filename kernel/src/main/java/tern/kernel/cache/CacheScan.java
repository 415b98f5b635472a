package tern.kernel.cache;

import io.vavr.Tuple2;
import io.vavr.collection.List;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// A faster way to run a [CacheWalk] that covers a large part of the cache. It scans the cache once
/// in name order instead of looking up each dirfrag. The test `CacheWalkProperties` checks that
/// both ways give the same result.
final class CacheScan {
  /// The approximate cost of one look-up in a large cache, as a multiple of the cost of scanning
  /// one entry.
  private static final int LOOK_UP = 16;

  private CacheScan() {}

  /// Whether one scan of the whole cache is faster than looking up each dirfrag below `d`. Always
  /// false unless every dirfrag is named by its path, because the scan relies on that.
  static boolean isFaster(Tree tree, Mds m, Dir d) {
    int many = m.cache().size() / LOOK_UP;
    return many >= LOOK_UP && tree.paths() && count(tree, d, many) >= many;
  }

  /// Counts `d` and its descendants, but stops counting once the total reaches `enough`.
  private static int count(Tree tree, Dir d, int enough) {
    int size = 1;
    for (var rest = tree.childrenOf(d).iterator(); size < enough && rest.hasNext(); ) {
      size += count(tree, rest.next(), enough - size);
    }
    return size;
  }

  /// Returns the dirfrags below `d` that `walk` selects, in one pass over the cache. Each dirfrag's
  /// name must be its path, so that its descendants follow it as one block in name order. The local
  /// variable `closed` is a stack of the path prefixes to skip; its top is the prefix that the pass
  /// will reach first.
  static Region below(CacheWalk walk, Mds m, Dir d) {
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
