package tern.kernel.environment;

import static tern.kernel.cache.Freezing.isFrozen;

import io.vavr.collection.TreeSet;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Discovery;

/// Replicas that no migration has asked for. A client request, or a rank that has just started,
/// looks up a path. A new directory is sent to the ranks that have looked for its name.
///
/// TLA+: module `Replicating`. Ceph: `MDCache`.
public final class Replicating {
  private Replicating() {}

  /// Requests the first uncached part of the path to the inode of `d`, unless the rank already
  /// waits for it. TLA+: `LookUpInode`. Ceph: `MDCache::path_traverse`.
  public static Transition lookUpInode(Turn turn, Dir d) {
    return mayLookUp(turn)
        .when("d \\notin DOMAIN m.inodes", m -> !m.inodes().containsKey(d))
        .act(t -> Discovery.pathTraverse(t, d, new Context.EndLookUp(d)));
  }

  /// Requests a replica of dirfrag `d`, unless the rank already waits for one. TLA+:
  /// `LookUpDirfrag`. Ceph: `MDCache::open_remote_dirfrag`.
  public static Transition lookUpDirfrag(Turn turn, Dir d) {
    return mayLookUp(turn)
        .when("d \\in DOMAIN m.inodes", m -> m.inodes().containsKey(d))
        .when("d \\notin Held(m)", m -> !m.holds(d))
        .act(t -> Discovery.openRemoteDirfrags(t, TreeSet.of(d), new Context.EndLookUp(d)));
  }

  private static Turn mayLookUp(Turn turn) {
    return turn.serving().when("~IsCapped(m)", m -> !m.isCapped());
  }

  /// Ends a look-up whose wait is over. A request that needs more of its path is another look-up.
  /// TLA+: `EndLookUp`. Ceph: `C_MDS_RetryRequest`.
  public static Step endLookUp(Step t, Context.EndLookUp c) {
    return t;
  }

  /// Sends the inode of the new directory `d` to rank `p`, which holds a replica of the parent.
  /// TLA+: `SendDentryLink`. Ceph: `MDCache::send_dentry_link`.
  public static Transition sendDentryLink(Turn turn, Dir d, Rank p) {
    var tree = turn.rules().tree();
    return turn.serving()
        .when("IsNew(m, d)", m -> isNew(m, d))
        .when("~IsFrozen(m, Parent[d])", m -> !isFrozen(m, tree.parentOf(d)))
        .when(
            "p \\in DOMAIN m.cache[Parent[d]].replicas",
            m -> m.dirfrag(tree.parentOf(d)).replicas().containsKey(p))
        .when("m.map.state[p] \\in Serving", m -> m.map().isActiveOrStopping(p))
        .act(t -> t.send(p, new Message.MDentryLink(d)));
  }

  /// Whether `d` could have just been created: the rank owns it and its inode, and neither exports
  /// nor replicates it. TLA+: `IsNew`.
  private static boolean isNew(Mds m, Dir d) {
    return m.cache().get(d).exists(f -> f.auth() && !f.isSubtreeRoot() && f.replicas().isEmpty())
        && !m.exports().containsKey(d);
  }

  /// Caches a replica of a new inode. Ignores the message if the rank has trimmed the parent or has
  /// asked for the inode, both of which a locked dentry prevents in Ceph. TLA+: `HandleDentryLink`.
  /// Ceph: `MDCache::handle_dentry_link`.
  public static Step handleDentryLink(Step t, Rank from, Message.MDentryLink message) {
    var d = message.dir();
    return t.mds().holds(t.tree().parentOf(d)) && !t.mds().waits(On.Dentry, d)
        ? Discovery.addReplicaInode(t, d)
        : t;
  }
}
