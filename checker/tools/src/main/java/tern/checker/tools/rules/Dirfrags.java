package tern.checker.tools.rules;

import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Dirfrag.Flag;

/// Queries on a dirfrag in a rank's cache. Each returns false or 0 if the dirfrag is not cached.
final class Dirfrags {
  private Dirfrags() {}

  static boolean isRoot(Mds m, Dir d) {
    return m.cache().get(d).exists(Dirfrag::isSubtreeRoot);
  }

  static boolean isAuth(Mds m, Dir d) {
    return m.cache().get(d).exists(Dirfrag::auth);
  }

  /// Whether the authority of dirfrag `d`, as recorded in the cache of `m`, is `pair`. Only an
  /// authority that is set on `d` itself counts, not one inherited from an ancestor.
  static boolean hasAuthority(Mds m, Dir d, DirAuth pair) {
    return m.cache().get(d).exists(f -> f.dirAuth().equals(pair));
  }

  /// Whether the dirfrag is inside a freezing or frozen subtree.
  static boolean inFreeze(Mds m, Dir d) {
    return m.cache().get(d).exists(Dirfrag::inFreeze);
  }

  /// Whether the dirfrag is the root of a freezing or frozen subtree.
  static boolean freezes(Mds m, Dir d) {
    return m.cache().get(d).exists(f -> f.freeze().equals(d));
  }

  static boolean isMarked(Mds m, Dir d, Flag flag) {
    return m.cache().get(d).exists(f -> f.state().contains(flag));
  }

  static int pins(Mds m, Dir d) {
    return m.cache().get(d).map(Dirfrag::authPins).getOrElse(0);
  }

  /// Whether the dirfrag's replica map lists rank `who`.
  static boolean isReplicaOf(Mds m, Dir d, Rank who) {
    return m.cache().get(d).exists(f -> f.replicas().containsKey(who));
  }
}
