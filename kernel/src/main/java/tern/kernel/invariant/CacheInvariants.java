package tern.kernel.invariant;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;

/// The invariant that one rank's cache is a connected tree.
///
/// [Invariants] states its meaning.
final class CacheInvariants {
  private CacheInvariants() {}

  static boolean cacheTreeInv(Model model, Mds m) {
    var tree = model.rules().tree();
    return m.cache().keysIterator().forAll(d -> m.inodes().containsKey(d))
        && m.inodes().keysIterator().forAll(d -> d.equals(Dir.ROOT) || m.holds(tree.parentOf(d)))
        && m.cache()
            .forAll(entry -> !entry._2.auth() || tree.childrenOf(entry._1).forAll(m::holds));
  }
}
