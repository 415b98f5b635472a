package tern.kernel.environment;

import static tern.kernel.cache.Authority.inodeAuthority;
import static tern.kernel.cache.Authority.isInodeAuth;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Tree;
import tern.kernel.exporting.Dispatch;
import tern.kernel.exporting.Export;

/// The scatter locks of a directory's inode, which an export write-locks. A lock that must first
/// change its state needs answers from other ranks. The model has neither the states of a lock nor
/// its messages: it records only whose answer is missing.
///
/// TLA+: module `Scattering`. Ceph: `Locker`.
public final class Scattering {
  private Scattering() {}

  /// Records that a scatter lock of the inode of `d` cannot be write-locked until rank `p` has
  /// answered. TLA+: `ScatterLock`. Ceph: `Locker::wrlock_start`, `Locker::scatter_mix`.
  public static Transition scatterLock(Turn turn, Dir d, Rank p) {
    var unanswered = turn.mds().remoteRequests().unanswered(d);
    return turn.serving()
        .when("d # Root", _ -> !d.equals(Dir.ROOT))
        .when("d \\in Held(m) /\\ m.cache[d].auth", m -> m.holds(d) && m.dirfrag(d).auth())
        .when(
            "d \\in DOMAIN m.exports => m.exports[d].state = \"LOCKING\"",
            m -> m.exports().get(d).forAll(Export.Locking.class::isInstance))
        .when(
            "p \\in LockPeers(m, d) \\ Unanswered(m, d)",
            m -> lockPeers(turn.rules().tree(), m, d).removeAll(unanswered).contains(p))
        .act(t -> t.with(m -> withUnanswered(m, d, unanswered.add(p))));
  }

  /// Records the answer of rank `p`. After the last answer, a waiting export continues in the same
  /// step. TLA+: `ScatterAcked`. Ceph: `Locker::handle_file_lock`, `Locker::eval_gather`.
  public static Transition scatterAcked(Turn turn, Dir d, Rank p) {
    var unanswered = turn.mds().remoteRequests().unanswered(d);
    return turn.when("p \\in Unanswered(m, d)", _ -> unanswered.contains(p))
        .act(t -> {
          var noted = t.with(m -> withUnanswered(m, d, unanswered.remove(p)));
          return unanswered.size() == 1 ? Dispatch.finishWaiters(noted, On.Scatter, d) : noted;
        });
  }

  /// Returns the ranks whose answer a lock on the inode of `d` can need. The inode's authority asks
  /// the holders of replicas, and a holder asks the authority. The rank itself stands for its own
  /// clients and journal. TLA+: `LockPeers`.
  private static TreeSet<Rank> lockPeers(Tree tree, Mds m, Dir d) {
    return isInodeAuth(tree, m, d)
        ? TreeSet.ofAll(m.dirfrag(tree.parentOf(d)).replicas().keySet()).add(m.rank())
        : TreeSet.of(inodeAuthority(tree, m, d).first(), m.rank());
  }

  private static Mds withUnanswered(Mds m, Dir d, TreeSet<Rank> ranks) {
    return m.withRemoteRequests(m.remoteRequests().withUnanswered(d, ranks));
  }
}
