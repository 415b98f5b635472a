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

/// One active or stopping rank's record of who owns each dirfrag in its cache.
///
/// @param authorities the authority pair of each cached dirfrag
/// @param auth the dirfrags whose auth bit the rank has
record AuthorityView(TreeMap<Dir, DirAuth> authorities, TreeSet<Dir> auth) {
  static Option<AuthorityView> of(Model model, Mds m) {
    var tree = model.rules().tree();
    return Option.when(
        Up.isUp(m),
        () ->
            new AuthorityView(
                m.cache().map((d, _) -> Tuple.of(d, Authority.authorityOf(tree, m, d))),
                TreeSet.ofAll(m.cache().filterValues(dirfrag -> dirfrag.auth()).keySet())));
  }
}
