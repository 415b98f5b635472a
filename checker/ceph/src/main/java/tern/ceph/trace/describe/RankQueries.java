package tern.ceph.trace.describe;

import java.util.Optional;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cache.Dirfrag;

/// Queries on the state of one rank. They are shared by the predicates of `tern find`, the
/// explanations of violations and the browser page.

public final class RankQueries {
  private RankQueries() {}

  /// Returns the rank's state according to its own MDS map, such as `active`, or `halted` if the
  /// rank has crashed.
  public static String state(Mds mds) {
    return mds.halted() ? "halted" : mds.state().toString();
  }

  /// Returns the `dir_auth` pair of a dirfrag, as [Phrases#auth] formats it; empty if not cached.
  public static Optional<String> dirAuth(Mds mds, Dir dir) {
    return mds.cache().get(dir).map(it -> Phrases.auth(it.dirAuth())).toJavaOptional();
  }

  /// Returns the `dir_auth` pair of the subtree that contains a dirfrag, or `?` if the rank has not
  /// cached the path up to the subtree's root.
  public static String authority(Mds mds, Dir dir) {
    var pair = dirAuth(mds, dir).orElse("?");
    if (!pair.equals(Phrases.INHERITED) || dir.equals(Dir.ROOT)) {
      return pair;
    }
    int slash = dir.path().lastIndexOf('/');
    return authority(mds, slash <= 0 ? Dir.ROOT : new Dir(dir.path().substring(0, slash)));
  }

  /// Whether the rank's cache marks it as the authority of a dirfrag (Ceph's auth bit).
  public static boolean owns(Mds mds, Dir dir) {
    return mds.cache().get(dir).exists(Dirfrag::auth);
  }

  /// Returns `frozen` or `freezing` if the dirfrag is in that state at the rank, and otherwise an
  /// empty string.
  public static String freeze(Mds mds, Dir dir) {
    var dirfrag = mds.cache().get(dir).filter(Dirfrag::inFreeze);
    return dirfrag.map(it -> it.frozen() ? "frozen" : "freezing").getOrElse("");
  }

  /// Whether a client's request holds an auth pin on a dirfrag.
  public static boolean works(Mds mds, Dir dir) {
    return mds.clientPins().contains(dir) || mds.requests().containsKey(dir);
  }
}
