package tern.kernel.recovery;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Pin;
import tern.kernel.cache.Tree;
import tern.kernel.journal.Durable;
import tern.kernel.journal.Replay.Standing;

/// Builds the cache that a rank has after replaying its journal.
///
/// TLA+: `CacheAfterReplay`. Ceph: `ESubtreeMap::replay` and what is replayed after it.
///
/// @param tree the directory tree
/// @param rank the rank that replays
/// @param durable the result of the replay
record ReplayedCache(Tree tree, Rank rank, Durable durable) {

  /// Returns the rank's own dirfrags, with their children and ancestors.
  TreeMap<Dir, Dirfrag> cache() {
    return held().foldLeft(TreeMap.empty(Dir.ORDER), (all, d) -> all.put(d, dirfrag(d)));
  }

  /// Returns the inodes of the root and of the cached dirfrags, without pins.
  TreeMap<Dir, TreeSet<Pin>> inodes() {
    return held()
        .add(Dir.ROOT)
        .foldLeft(TreeMap.empty(Dir.ORDER), (all, d) -> all.put(d, TreeSet.empty()));
  }

  /// Returns the ambiguous imports, with their bounds (nested subtree roots).
  TreeMap<Dir, TreeSet<Dir>> ambiguousImports() {
    return durable
        .imports()
        .foldLeft(TreeMap.empty(), (all, d) -> all.put(d, bounds(TreeSet.empty(), d)));
  }

  /// Adds to `found` the bounds (nested subtree roots) that lie below `d`, where `d` is a dirfrag
  /// of an ambiguous import.
  private TreeSet<Dir> bounds(TreeSet<Dir> found, Dir d) {
    var all = found;
    for (var x : tree.childrenOf(d)) {
      boolean came =
          durable.standing().get(x).contains(Standing.AMBIGUOUS) && !durable.imports().contains(x);
      all = came ? bounds(all, x) : all.add(x);
    }
    return all;
  }

  private TreeSet<Dir> held() {
    return RequiredDirfrags.held(tree, TreeSet.ofAll(durable.standing().keySet()));
  }

  private Dirfrag dirfrag(Dir d) {
    return isOwn(d) ? Dirfrag.auth(ownAuth(d), TreeMap.empty()) : Dirfrag.replica(otherAuth(d), 0);
  }

  private boolean isOwn(Dir d) {
    return durable.standing().containsKey(d);
  }

  /// Returns the authority pair of dirfrag `d`, which the rank owns or may own. `d` becomes a
  /// subtree root if it is the root of an ambiguous import, or if the journal records a different
  /// ownership for its parent. Otherwise `d` inherits its parent's pair.
  private DirAuth ownAuth(Dir d) {
    if (durable.imports().contains(d)) {
      return new DirAuth(rank, rank);
    }
    var around = durable.standing().get(tree.parentOf(d));
    return durable.standing().get(d).equals(around) ? DirAuth.INHERIT : DirAuth.sole(rank);
  }

  /// Returns the authority pair of a dirfrag that this rank does not own. The journal does not
  /// record its owner, so the pair is either undefined or inherited from the parent.
  private DirAuth otherAuth(Dir d) {
    return d.equals(Dir.ROOT) || isOwn(tree.parentOf(d)) ? DirAuth.UNDEF : DirAuth.INHERIT;
  }
}
