package tern.kernel.cache;

import static tern.kernel.cache.Freezing.isFrozen;

import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;

/// Announcements of new snapshots, which go to all ranks. A migration can overtake such an
/// announcement, because it waits only for the ranks that hold a replica of the subtree. The
/// announcement to any other rank may still be in flight when the migration ends.
///
/// TLA+: module `Snapshots`. Ceph: `MDCache`.
public final class Snapshots {
  private Snapshots() {}

  /// Announces a durable snapshot to every other rank that is in `RESOLVE` or a later state. Rank 0
  /// agrees to a snapshot only when every rank has confirmed it, behind any resolve message that it
  /// has sent, so the model makes no snapshot before rank 0 has left `RESOLVE`. TLA+:
  /// `SendSnapUpdate`. Ceph: `MDCache::send_snap_update`.
  public static Transition sendSnapUpdate(Turn turn, Dir d) {
    var tree = turn.rules().tree();
    var map = turn.mds().map();
    var others = map.up().remove(turn.mds().rank());
    return turn.serving()
        .when("HasInodeAuthBit(m, d)", m -> hasInodeAuthBit(tree, m, d))
        .when("~IsFrozen(m, Parent[d])", m -> !isFrozen(m, tree.parentOf(d)))
        .when(
            "m.map.state[RootRank] \\in AtLeastReconnect",
            _ -> map.isUp(Rank.ROOT) && map.stateOf(Rank.ROOT).isAtLeast(State.RECONNECT))
        .act(t ->
            t.sendAll(
                others.filter(q -> map.stateOf(q).isAtLeast(State.RESOLVE)),
                new Message.MMDSSnapUpdate(d)));
  }

  /// Handles the announcement of a snapshot. In Ceph Nautilus the receiver asserts that it is not
  /// the authority of the inode. TLA+: `HandleSnapUpdate`. Ceph: `MDCache::handle_snap_update`.
  public static Step handleSnapUpdate(Step t, Rank from, Message.MMDSSnapUpdate message) {
    return t.check(
        t.rules().repairs(Repair.IgnoreLateSnapUpdate)
            || !hasInodeAuthBit(t.tree(), t.mds(), message.dir()),
        Assertion.HandleSnapUpdateAuth);
  }

  /// Whether this rank holds the authoritative copy of the inode of `d`. Always false for the root.
  /// TLA+: `HasInodeAuthBit`.
  private static boolean hasInodeAuthBit(Tree tree, Mds m, Dir d) {
    return !d.equals(Dir.ROOT) && m.inodes().containsKey(d) && m.dirfrag(tree.parentOf(d)).auth();
  }
}
