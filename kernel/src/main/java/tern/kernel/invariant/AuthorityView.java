package tern.kernel.invariant;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Model;

/// The owner of each cached dirfrag, according to one active or stopping rank.
///
/// @param authorities the authority pair of each cached dirfrag
/// @param auth the dirfrags that the rank has marked as authoritative (their auth bit is set)
record AuthorityView(TreeMap<Dir, DirAuth> authorities, TreeSet<Dir> auth) {
  static Option<AuthorityView> of(Model model, Mds m) {
    var tree = model.rules().tree();
    return Option.when(
        ServingRanks.isUp(m),
        () ->
            new AuthorityView(
                m.cache().map((d, _) -> Tuple.of(d, Authority.authorityOf(tree, m, d))),
                TreeSet.ofAll(m.cache().filterValues(dirfrag -> dirfrag.auth()).keySet())));
  }
}
