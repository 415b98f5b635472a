package tern.kernel.cache;

import static tern.kernel.cache.Authority.adjustBoundedSubtreeAuth;
import static tern.kernel.cache.Authority.authorityOf;
import static tern.kernel.cache.Authority.trySubtreeMerge;
import static tern.kernel.cache.Authority.verifySubtreeBounds;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.Mds;
import tern.kernel.Repair;
import tern.kernel.Step;

/// Updates the subtree map from what a rank hears about other ranks' subtrees: a notification, a
/// claim or a reported import. Each of these can be out of date when it arrives.
@Internal
public final class Hearsay {
  private Hearsay() {}

  /// Records that `auth` is the authority from the cached dirfrag `d` down to `bounds`. With the
  /// repair `KeepOwnSubtrees`, this neither changes nor creates an authority pair that names this
  /// rank. TLA+: `AcceptHearsay`.
  public static Step accept(Step t, Dir d, TreeSet<Dir> bounds, DirAuth auth) {
    var m = t.mds();
    var cached = bounds.filter(m::holds);
    if (!t.rules().repairs(Repair.KeepOwnSubtrees)) {
      return assign(t, d, cached, auth);
    }
    return auth.names(m.rank()) || authorityOf(t.tree(), m, d).names(m.rank())
        ? t
        : assign(t, d, withOwnSubtrees(t.tree(), m, d, cached), auth);
  }

  private static Step assign(Step t, Dir d, TreeSet<Dir> bounds, DirAuth auth) {
    var adjusted = adjustBoundedSubtreeAuth(t, d, bounds, auth);
    return trySubtreeMerge(verifySubtreeBounds(adjusted, d, bounds), d);
  }

  /// Returns the nearest dirfrags below `d` that are in `bounds`, or whose pair names this rank.
  private static TreeSet<Dir> withOwnSubtrees(Tree tree, Mds m, Dir d, TreeSet<Dir> bounds) {
    var stops =
        CacheWalk.roots(tree, m, d, bounds)
            .filter(x -> m.dirfrag(x).dirAuth().names(m.rank()))
            .addAll(bounds.remove(d).filter(x -> tree.isWithin(x, d)));
    return stops.reject(x -> tree.way(d, x).init().exists(stops::contains));
  }
}
