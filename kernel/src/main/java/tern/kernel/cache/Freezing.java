package tern.kernel.cache;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Step;
import tern.kernel.Waiter;
import tern.kernel.Waiter.On;

/// Auth pins, and the freezing and unfreezing of subtrees. A subtree is freezing until its last
/// auth pin is dropped, and frozen from then on.
///
/// TLA+: module `Freezing`. Ceph: `CDir`.
public final class Freezing {
  private Freezing() {}

  /// Whether a dirfrag is in a frozen subtree. TLA+: `IsFrozen`. Ceph: `CDir::is_frozen`.
  public static boolean isFrozen(Mds m, Dir d) {
    return m.dirfrag(d).inFreeze() && m.dirfrag(d).frozen();
  }

  /// Whether a dirfrag is in a subtree that is freezing but not yet frozen. TLA+: `IsFreezing`.
  /// Ceph: `CDir::is_freezing`.
  public static boolean isFreezing(Mds m, Dir d) {
    return m.dirfrag(d).inFreeze() && !m.dirfrag(d).frozen();
  }

  /// Whether a dirfrag is the root of a frozen subtree. TLA+: `IsFrozenRoot`. Ceph:
  /// `CDir::is_frozen_tree_root`.
  public static boolean isFrozenRoot(Mds m, Dir d) {
    return m.dirfrag(d).freeze().equals(d) && m.dirfrag(d).frozen();
  }

  /// Whether a dirfrag's inode is frozen. TLA+: `IsInodeFrozen`. Ceph: `CInode::is_frozen`.
  public static boolean isInodeFrozen(Tree tree, Mds m, Dir d) {
    return !d.equals(Dir.ROOT) && isFrozen(m, tree.parentOf(d));
  }

  /// Whether a request may take an auth pin on a dirfrag. The migrator takes its own pins without
  /// this check. TLA+: `CanAuthPin`. Ceph: `CDir::can_auth_pin`.
  public static boolean canAuthPin(Mds m, Dir d) {
    return m.dirfrag(d).auth() && !m.dirfrag(d).inFreeze();
  }

  /// Returns the root of the freezing or frozen subtree that contains `d`. Continuations that wait
  /// for `d` to unfreeze wait at that root. TLA+: `FreezeRoot`.
  public static Dir freezeRoot(Mds m, Dir d) {
    return m.dirfrag(d).freeze();
  }

  /// Adds an auth pin to a dirfrag. TLA+: `AuthPinOn`. Ceph: `CDir::auth_pin`.
  public static Step authPinOn(Step t, Dir d) {
    return t.with(m -> m.withDirfrag(d, f -> f.addAuthPins(1)));
  }

  /// Drops an auth pin, which may complete a freeze. TLA+: `AuthUnpinOn`. Ceph: `CDir::auth_unpin`.
  public static Step authUnpinOn(Step t, Dir d) {
    return t.check(x -> x.mds().dirfrag(d).authPins() > 0, Assertion.AuthUnpinUnpinned)
        .then(x ->
            maybeFinishFreeze(
                x.with(m -> m.withDirfrag(d, f -> f.addAuthPins(-1))),
                x.mds().dirfrag(d).freeze()));
  }

  /// Adds an auth pin to each of the given dirfrags. TLA+: `AuthPinAll`.
  public static Step authPinAll(Step t, TreeSet<Dir> dirs) {
    return t.foldDown(dirs, Freezing::authPinOn);
  }

  /// Drops an auth pin from each of the given dirfrags. TLA+: `AuthUnpinAll`.
  public static Step authUnpinAll(Step t, TreeSet<Dir> dirs) {
    return t.foldDown(dirs, Freezing::authUnpinOn);
  }

  /// Starts to freeze a subtree. The freeze holds one auth pin of its own, and completes when all
  /// others are gone. TLA+: `FreezeTree`. Ceph: `CDir::freeze_tree`.
  public static Step freezeTree(Step t, Dir d) {
    return authPinOn(t.check(x -> !x.mds().dirfrag(d).inFreeze(), Assertion.FreezeTreeTwice), d)
        .then(x -> {
          var tree = CacheWalk.region(x.tree(), x.mds(), d, f -> !f.inFreeze());
          return maybeFinishFreeze(x.with(m -> mark(m, tree, d, false)), d);
        });
  }

  /// Freezes the importer's replica of a subtree. The freeze completes immediately, since a replica
  /// has no auth pins to wait for. TLA+: `FreezeReplicaTree`. Ceph: `CDir::_freeze_tree`.
  public static Step freezeReplicaTree(Step t, Dir d) {
    return t.then(x -> {
      var m = x.mds();
      var tree = CacheWalk.region(x.tree(), m, d, _ -> true);
      boolean idle = tree.forAll(f -> !f.inFreeze());
      return x.check(idle, Assertion.FreezeReplicaTreeBusy).with(y -> mark(y, tree, d, true));
    });
  }

  /// Unfreezes a frozen or freezing subtree. TLA+: `UnfreezeTree`. Ceph: `CDir::unfreeze_tree`.
  public static Step unfreezeTree(Step t, Dir d) {
    return t.check(x -> x.mds().dirfrag(d).freeze().equals(d), Assertion.UnfreezeTreeRoot)
        .then(x -> {
          var m = x.mds();
          var tree = CacheWalk.region(x.tree(), m, d, f -> f.freeze().equals(d));
          var thawed = x.with(y -> mark(y, tree, Dir.NONE, false));
          return FastPaths.wake(settle(thawed, d, m.dirfrag(d)), On.Unfreeze, tree);
        });
  }

  /// Finishes unfreezing a subtree by updating its root `d`. If the subtree was still freezing,
  /// drops the auth pin that the freeze held. If it was frozen and this rank owns it, makes this
  /// rank its single authority again: while a subtree is frozen, its authority pair names the owner
  /// twice.
  private static Step settle(Step thawed, Dir d, Dirfrag before) {
    if (!before.frozen()) {
      return authUnpinOn(
          thawed.with(m -> m.withWaiting(m.waiting().filter(w -> !w.waits(On.Frozen, d)))), d);
    }
    var auth = before.dirAuth();
    return before.auth()
        ? Authority.adjustSubtreeAuth(
            thawed.check(auth.first().equals(auth.second()), Assertion.UnfreezeTreeAuth),
            d,
            DirAuth.sole(auth.first()))
        : thawed;
  }

  private static Mds mark(Mds m, Region dirs, Dir root, boolean frozen) {
    return FastPaths.changeAll(m, dirs, f -> f.withFreeze(root, frozen));
  }

  /// Completes the freeze of subtree `d` if no auth pin is left in it, apart from the one that the
  /// freeze itself holds. TLA+: `MaybeFinishFreeze`. Ceph: `CDir::maybe_finish_freeze`.
  private static Step maybeFinishFreeze(Step t, Dir d) {
    var m = t.mds();
    if (!m.holds(d)) {
      return t;
    }
    if (!m.dirfrag(d).freeze().equals(d) || m.dirfrag(d).frozen() || freezePins(t, d) != 1) {
      return t;
    }
    return freezeNow(t, d)
        .with(x -> x.withDirfrag(d, f -> f.addAuthPins(-1)))
        .wake(Waiter.On.Frozen, d);
  }

  private static int freezePins(Step t, Dir d) {
    return CacheWalk.members(t.tree(), t.mds(), d).authPins();
  }

  /// Marks a subtree as frozen. Nested dirfrags that are not part of the freeze become subtrees of
  /// their own. The root's authority is set to a pair that names this rank twice, so that no other
  /// subtree can merge with it. TLA+: `FreezeNow`. Ceph: `CDir::_freeze_tree`.
  private static Step freezeNow(Step t, Dir d) {
    var m = t.mds();
    var auth = Authority.authorityOf(t.tree(), m, d);
    var outside = CacheWalk.outside(t.tree(), m, d);
    return Authority.adjustSubtreeAuth(
            t.check(!auth.isAmbiguous(), Assertion.FreezeTreeAmbiguous)
                .foldDown(outside, (x, y) -> Authority.adjustSubtreeAuth(x, y, auth)),
            d,
            new DirAuth(auth.first(), auth.first()))
        .then(x -> x.with(y -> mark(y, CacheWalk.members(x.tree(), y, d), d, true)));
  }
}
