package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cluster.Model;

/// The part of a rank's state that the invariant `NoncesInv` reads: the nonces (version numbers) of
/// replicas. It is empty for a rank that is not active or stopping.
///
/// @param own the nonce of each cached dirfrag
/// @param recorded the replica map of each cached dirfrag
record Nonces(TreeMap<Dir, Integer> own, TreeMap<Dir, TreeMap<Rank, Integer>> recorded) {
  static Nonces of(Model model, Mds m) {
    var cache = ServingRanks.isUp(m) ? m.cache() : TreeMap.<Dir, Dirfrag>empty();
    return new Nonces(cache.mapValues(Dirfrag::nonce), cache.mapValues(Dirfrag::replicas));
  }

  /// Whether each nonce (replica version number) that this rank has recorded for rank `q` equals
  /// the nonce of the replica at `q`, if `q` holds that replica.
  boolean agreesWith(Rank q, Nonces theirs) {
    return recorded.forAll(
        map -> map._2.get(q).forAll(nonce -> theirs.own.get(map._1).forAll(nonce::equals)));
  }
}
