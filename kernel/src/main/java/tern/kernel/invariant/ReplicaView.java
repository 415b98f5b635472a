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
/// @param undeclared whether the rank has restarted and has not reported its replicas to every
///   other rank in a rejoin message
record ReplicaView(TreeSet<Dir> holds, TreeMap<Dir, TreeSet<Rank>> replicas, boolean undeclared) {
  static Option<ReplicaView> of(Model model, Mds m) {
    return Option.when(
        Up.isUp(m),
        () ->
            new ReplicaView(
                TreeSet.ofAll(m.cache().keySet()),
                m.cache()
                    .filterValues(dirfrag -> dirfrag.auth())
                    .map((d, dirfrag) -> Tuple.of(d, TreeSet.ofAll(dirfrag.replicas().keySet()))),
                isUndeclared(m)));
  }

  /// Whether this rank has restarted without reporting its replicas to some other rank that is up.
  /// Replicas are reported in a rejoin message, and none is sent if either rank was started again
  /// after an orderly stop. TLA+: `Undeclared`.
  private static boolean isUndeclared(Mds m) {
    return m.incarnation() > 1
        && m.map()
            .state()
            .keysIterator()
            .exists(q ->
                !q.equals(m.rank()) && m.map().isUp(q) && !m.recovery().rejoinSent().contains(q));
  }
}
