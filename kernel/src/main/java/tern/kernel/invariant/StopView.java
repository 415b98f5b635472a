package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cache.Authority;
import tern.kernel.cluster.Model;

/// The part of a rank's state that the invariant `StopCanEndInv` reads.
///
/// @param readonly whether the rank serves, and is read-only
/// @param importers if the rank is stopping, the other ranks that own the inodes of its subtrees
record StopView(boolean readonly, TreeSet<Rank> importers) {
  static StopView of(Model model, Mds m) {
    boolean up = ServingRanks.isUp(m);
    boolean stopping = up && m.state() == State.STOPPING;
    return new StopView(up && m.readonly(), stopping ? importers(model, m) : TreeSet.empty());
  }

  private static TreeSet<Rank> importers(Model model, Mds m) {
    var owned = m.cache().keysIterator().filter(d -> !d.equals(Dir.ROOT) && m.dirfrag(d).auth());
    return TreeSet.ofAll(
            owned.map(d -> Authority.inodeAuthority(model.rules().tree(), m, d).first()))
        .remove(m.rank());
  }

  static boolean stopCanEndInv(Model model, TreeMap<Rank, StopView> ranks) {
    return ranks
        .valuesIterator()
        .flatMap(StopView::importers)
        .forAll(q -> !ranks.get(q).exists(StopView::readonly));
  }
}
