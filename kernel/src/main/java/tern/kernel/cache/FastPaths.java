package tern.kernel.cache;

import io.vavr.Tuple;
import io.vavr.Tuple2;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.Mds;
import tern.kernel.Step;
import tern.kernel.Waiter;

/// Operations on a whole subtree, written for speed on large trees. The spec does each of them one
/// dirfrag at a time, and the test `FastPathsProperties` checks that the results are the same.
@Internal
public final class FastPaths {
  private FastPaths() {}

  /// Whether `x` is in the subtree whose root is `root`. Looks upwards from `x` instead of listing
  /// the subtree.
  public static boolean isInSubtree(Tree tree, Mds m, Dir root, Dir x) {
    var y = x;
    while (!y.equals(root) && m.cache().get(y).exists(f -> !f.isSubtreeRoot())) {
      y = tree.parentOf(y);
    }
    return y.equals(root);
  }

  /// Creates or replaces the cache entry of each dirfrag in `dirs`. Consecutive dirfrags share one
  /// entry object if `input` returns equal data for them, as it usually does.
  ///
  /// @param dirs the name of each dirfrag, paired with a value to pass to `input`
  /// @param input computes, from a name and its value, the data that determines the cache entry
  /// @param entry builds a cache entry from that data
  public static <V, I> Mds putAll(
      Mds m,
      Iterable<Tuple2<Dir, V>> dirs,
      BiFunction<Dir, V, I> input,
      Function<I, Dirfrag> entry) {
    var cache = m.cache();
    Tuple2<I, Dirfrag> last = null;
    for (var dir : dirs) {
      I next = input.apply(dir._1, dir._2);
      last = last != null && last._1.equals(next) ? last : Tuple.of(next, entry.apply(next));
      cache = cache.put(dir._1, last._2);
    }
    return m.withCache(cache);
  }

  /// Applies one change to every dirfrag of a region.
  static Mds changeAll(Mds m, Region region, UnaryOperator<Dirfrag> change) {
    return putAll(m, region.entries(), (_, f) -> f, change);
  }

  /// Turns the dirfrags of an exported, frozen subtree into replicas. The caller must unfreeze the
  /// subtree in the same step. If no continuation waits for the unfreeze, this method already
  /// unfreezes the dirfrags below `root`, which saves a second pass.
  public static Mds handOver(Mds m, Region subtree, Dir root, int nonce) {
    boolean unfreezes = m.waiting().isEmpty() && subtree.forAll(f -> f.freeze().equals(root));
    return changeAll(
            m, subtree, f -> (unfreezes ? f.withFreeze(Dir.NONE, false) : f).handedOver(nonce))
        .withDirfrag(root, _ -> m.dirfrag(root).handedOver(nonce));
  }

  /// Calls [Step#wake] for each dirfrag of a region. Skips the calls if the rank has no waiting
  /// continuation.
  static Step wake(Step t, Waiter.On on, Region region) {
    return t.mds().waiting().isEmpty() ? t : t.foldDown(region.names(), (x, d) -> x.wake(on, d));
  }

  /// Calls [Step#deferToUnfreeze] for each key of `dirs`. Skips the calls if the rank has no
  /// waiting continuation.
  public static Step deferToUnfreeze(Step t, TreeMap<Dir, ?> dirs) {
    return t.mds().waiting().isEmpty() ? t : dirs.keysIterator().foldLeft(t, Step::deferToUnfreeze);
  }

  /// Caches the inodes of the children of each dirfrag in `dirs`. Does nothing if the rank already
  /// caches every inode of the tree. Ceph: `Migrator::decode_import_inode`.
  public static Mds addInodesIn(Tree tree, Mds m, TreeMap<Dir, ?> dirs) {
    return m.inodes().size() == tree.parent().size()
        ? m
        : dirs.foldLeft(m, (x, dir) -> tree.childrenOf(dir._1).foldLeft(x, FastPaths::addInode));
  }

  private static Mds addInode(Mds m, Dir d) {
    return m.inodes().containsKey(d) ? m : m.withInodes(m.inodes().put(d, TreeSet.empty()));
  }
}
