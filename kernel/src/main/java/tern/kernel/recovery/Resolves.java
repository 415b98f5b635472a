package tern.kernel.recovery;

import static tern.kernel.cache.Authority.authorityOf;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Tree;

/// Sends the resolve messages in which a rank claims its subtrees, during its own recovery or
/// another rank's.
public final class Resolves {
  private Resolves() {}

  /// Sends resolve messages, or puts that off until this rank has no migration in progress, and its
  /// clients have confirmed its notices of caps that moved (repair `FlushCapNotices`). A recovering
  /// rank sends them to all ranks that take part in the recovery. A rank that did not fail sends
  /// them only to the ranks in the state `RESOLVE`. TLA+: `SendSubtreeResolves`. Ceph:
  /// `MDCache::send_subtree_resolves`.
  public static Step sendSubtreeResolves(Step t) {
    return t.then(x -> {
      var m = x.mds();
      boolean pending =
          !m.exports().isEmpty()
              || !m.imports().isEmpty()
              || !m.sessionMap().unconfirmed().isEmpty();
      var noted = x.with(y -> y.withRecovery(y.recovery().withResolvesPending(pending)));
      return pending
          ? noted
          : noted.sendAll(
              receivers(m), new Message.MMDSResolve(subtrees(x.tree(), m), m.ambiguousImports()));
    });
  }

  private static TreeSet<Rank> receivers(Mds m) {
    var all = m.recovery().recoverySet();
    return m.state() == State.RESOLVE ? all : all.filter(q -> m.map().stateOf(q) == State.RESOLVE);
  }

  /// Sends the resolve messages that were waiting for a migration to end, if any. TLA+:
  /// `MaybeSendPendingResolves`. Ceph: `MDCache::maybe_send_pending_resolves`.
  public static Step maybeSendPendingResolves(Step t) {
    return t.then(x -> x.mds().recovery().resolvesPending() ? sendSubtreeResolves(x) : x);
  }

  /// Returns the largest subtrees of which this rank is the only authority, each with its bounds
  /// (nested subtree roots). TLA+: `ClaimRoots`, `ClaimBounds`.
  private static TreeMap<Dir, TreeSet<Dir>> subtrees(Tree tree, Mds m) {
    var mine = TreeSet.ofAll(m.cache().keysIterator().filter(d -> isMine(tree, m, d)));
    return mine.filter(d -> !mine.contains(tree.parentOf(d)))
        .foldLeft(
            TreeMap.empty(), (all, d) -> all.put(d, bounds(TreeSet.empty(), tree, m, mine, d)));
  }

  private static boolean isMine(Tree tree, Mds m, Dir d) {
    return authorityOf(tree, m, d).equals(DirAuth.sole(m.rank()));
  }

  private static TreeSet<Dir> bounds(
      TreeSet<Dir> found, Tree tree, Mds m, TreeSet<Dir> mine, Dir d) {
    var all = found;
    for (var x : tree.childrenOf(d).filter(m::holds)) {
      all = mine.contains(x) ? bounds(all, tree, m, mine, x) : all.add(x);
    }
    return all;
  }
}
