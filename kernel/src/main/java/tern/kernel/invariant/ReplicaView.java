package tern.kernel.invariant;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// The part of an active or stopping rank's state that the invariant `ReplicaMapInv` reads.
///
/// @param holds the dirfrags in the rank's cache
/// @param replicas for each dirfrag that the rank owns, the ranks in its replica map
record ReplicaView(TreeSet<Dir> holds, TreeMap<Dir, TreeSet<Rank>> replicas) {
  static Option<ReplicaView> of(Model model, Mds m) {
    return Option.when(
        ServingRanks.isUp(m),
        () ->
            new ReplicaView(
                TreeSet.ofAll(m.cache().keySet()),
                m.cache()
                    .filterValues(dirfrag -> dirfrag.auth())
                    .map((d, dirfrag) -> Tuple.of(d, TreeSet.ofAll(dirfrag.replicas().keySet())))));
  }
}
