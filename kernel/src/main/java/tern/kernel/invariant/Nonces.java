package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cluster.Model;

/// The nonces at a rank; none at one that does not serve.
///
/// @param own the nonce of each of its dirfrags
/// @param recorded the replica map of each
record Nonces(TreeMap<Dir, Integer> own, TreeMap<Dir, TreeMap<Rank, Integer>> recorded) {
  static Nonces of(Model model, Mds m) {
    var cache = Up.isUp(m) ? m.cache() : TreeMap.<Dir, Dirfrag>empty();
    return new Nonces(cache.mapValues(Dirfrag::nonce), cache.mapValues(Dirfrag::replicas));
  }

  /// Whether what this rank has recorded for `q` is what `q` has, as far as it holds the dirfrag.
  boolean agreesWith(Rank q, Nonces theirs) {
    return recorded.forAll(
        map -> map._2.get(q).forAll(nonce -> theirs.own.get(map._1).forAll(nonce::equals)));
  }
}
