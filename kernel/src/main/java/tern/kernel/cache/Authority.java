package tern.kernel.cache;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Waiter;
import tern.kernel.cache.Dirfrag.Flag;

/// Operations on a rank's subtree map, its record of which rank is the authority of each dirfrag. A
/// subtree root has an authority pair ([DirAuth]); every other dirfrag inherits its parent's.
///
/// TLA+: module `Authority`. Ceph: `MDCache`.
public final class Authority {
  private Authority() {}

  /// Returns the root of the subtree that contains a dirfrag. TLA+: `SubtreeRoot`. Ceph:
  /// `MDCache::get_subtree_root`.
  public static Dir subtreeRoot(Tree tree, Mds m, Dir d) {
    var root = d;
    while (!m.dirfrag(root).isSubtreeRoot()) {
      root = tree.parentOf(root);
    }
    return root;
  }

  /// Returns the authority of a dirfrag, as this rank knows it. TLA+: `AuthorityOf`. Ceph:
  /// `CDir::authority`.
  public static DirAuth authorityOf(Tree tree, Mds m, Dir d) {
    return m.dirfrag(subtreeRoot(tree, m, d)).dirAuth();
  }

  /// Returns the authority of a dirfrag's inode, which is that of the parent dirfrag. TLA+:
  /// `InodeAuthority`. Ceph: `CInode::authority`.
  public static DirAuth inodeAuthority(Tree tree, Mds m, Dir d) {
    return d.equals(Dir.ROOT) ? DirAuth.sole(Rank.ROOT) : authorityOf(tree, m, tree.parentOf(d));
  }

  /// Whether this rank holds the authoritative copy of the inode of `d`. An inode is stored in its
  /// parent dirfrag, so this is the parent's auth bit. TLA+: `IsInodeAuth`.
  public static boolean isInodeAuth(Tree tree, Mds m, Dir d) {
    return d.equals(Dir.ROOT)
        ? m.rank().equals(Rank.ROOT)
        : m.cache().get(tree.parentOf(d)).exists(Dirfrag::auth);
  }

  /// Returns the bounds of `d`: the nearest subtree roots below it. `d` need not be a subtree root
  /// itself. TLA+: `Bounds`. Ceph: `MDCache::get_subtree_bounds`.
  public static TreeSet<Dir> bounds(Tree tree, Mds m, Dir d) {
    return CacheWalk.bounds(tree, m, d);
  }

  /// Returns `d` and all cached dirfrags that inherit their authority through it. TLA+: `Region`.
  public static TreeSet<Dir> region(Tree tree, Mds m, Dir d) {
    return CacheWalk.inheriting(tree, m, d, _ -> true).names().add(d);
  }

  /// Sets the authority pair of a dirfrag. TLA+: `SetDirAuth`. Ceph: `CDir::set_dir_auth`.
  public static Step setDirAuth(Step t, Dir d, DirAuth auth) {
    return t.then(x -> setDirAuthNow(x, d, auth));
  }

  private static Step setDirAuthNow(Step t, Dir d, DirAuth auth) {
    var m = t.mds();
    var before = m.dirfrag(d);
    boolean turns = !before.isSubtreeRoot() != auth.equals(DirAuth.INHERIT);
    boolean ownFreeze = before.freeze().equals(d);
    boolean foreign =
        !before.isSubtreeRoot() && turns && before.inFreeze() && !(ownFreeze && !before.frozen());
    boolean stuck = turns && ownFreeze && before.frozen() && isInodeAuth(t.tree(), m, d);
    var set =
        t.check(!foreign || mergesAgain(t, d, auth), Assertion.SetDirAuthFreeze)
            .check(!stuck, Assertion.SetDirAuthFrozen)
            .with(y -> y.withDirfrag(d, f -> f.withDirAuth(auth)));
    return before.dirAuth().isAmbiguous() && !auth.isAmbiguous()
        ? set.wake(Waiter.On.SingleAuth, d)
        : set;
  }

  /// Whether the repair `KeepFrozenRoot` lets the frozen replica `d` become a subtree root, because
  /// its authority stays the same and the caller merges it again.
  private static boolean mergesAgain(Step t, Dir d, DirAuth auth) {
    return t.rules().repairs(Repair.KeepFrozenRoot)
        && !t.mds().dirfrag(d).auth()
        && auth.equals(authorityOf(t.tree(), t.mds(), d));
  }

  /// Makes a dirfrag a subtree root with the given authority. The nearest subtree roots below it
  /// become its bounds, and no subtrees merge. TLA+: `AdjustSubtreeAuth`. Ceph:
  /// `MDCache::adjust_subtree_auth`.
  public static Step adjustSubtreeAuth(Step t, Dir d, DirAuth auth) {
    return setDirAuth(t, d, auth);
  }

  /// Merges a subtree into its parent's, if both have the same single authority and no flag keeps
  /// them apart. TLA+: `TryMergeAt`. Ceph: `MDCache::try_subtree_merge_at`.
  private static Step tryMergeAt(Step t, Dir d) {
    var own = t.mds().dirfrag(d);
    if (own.dirAuth().isAmbiguous() || staysApart(own) || d.equals(Dir.ROOT)) {
      return t;
    }
    if (t.rules().repairs(Repair.KeepFrozenRoot) && Freezing.isFrozenRoot(t.mds(), d)) {
      return t;
    }
    return own.dirAuth().equals(authorityOf(t.tree(), t.mds(), t.tree().parentOf(d)))
        ? setDirAuth(t, d, DirAuth.INHERIT)
        : t;
  }

  /// Tries to merge the subtree `d` into the subtree above it. Then tries the same for each subtree
  /// that was nested directly below `d`. TLA+: `TrySubtreeMerge`. Ceph:
  /// `MDCache::try_subtree_merge`.
  public static Step trySubtreeMerge(Step t, Dir d) {
    return t.check(x -> x.mds().dirfrag(d).isSubtreeRoot(), Assertion.TrySubtreeMergeRoot)
        .then(x -> tryMergeAt(x, d).foldDown(bounds(x.tree(), x.mds(), d), Authority::tryMergeAt));
  }

  /// Makes `d` the root of a subtree with the authority `auth` and with exactly the given bounds
  /// (nested subtree roots). A member of `bounds` that was not a subtree root becomes one, and
  /// keeps its old authority. Any other subtree between `d` and `bounds` is merged into the subtree
  /// of `d`; such a merge fails an assertion if `auth` is ambiguous. TLA+:
  /// `AdjustBoundedSubtreeAuth`. Ceph: `MDCache::adjust_bounded_subtree_auth`.
  public static Step adjustBoundedSubtreeAuth(Step t, Dir d, TreeSet<Dir> bounds, DirAuth auth) {
    return t.then(x -> adjustBounded(x, d, bounds, auth));
  }

  private static Step adjustBounded(Step t, Dir d, TreeSet<Dir> bounds, DirAuth auth) {
    var m = t.mds();
    var extra = CacheWalk.roots(t.tree(), m, d, bounds);
    var stuck = extra.filter(x -> auth.isAmbiguous() || staysApart(m.dirfrag(x)));
    return adjustSubtreeAuth(t, d, auth)
        .check(stuck.isEmpty(), Assertion.AdjustBoundedSubtreeAuthExtra)
        .foldDown(
            bounds,
            (x, b) ->
                m.dirfrag(b).isSubtreeRoot()
                    ? x
                    : adjustSubtreeAuth(x, b, authorityOf(t.tree(), m, b)))
        .foldDown(extra, (x, y) -> setDirAuth(adjustSubtreeAuth(x, y, auth), y, DirAuth.INHERIT));
  }

  /// Fails an assertion unless the subtree has exactly the given bounds (nested subtree roots).
  /// TLA+: `VerifySubtreeBounds`. Ceph: `MDCache::verify_subtree_bounds`.
  public static Step verifySubtreeBounds(Step t, Dir d, TreeSet<Dir> bounds) {
    return t.check(x -> bounds(x.tree(), x.mds(), d).equals(bounds), Assertion.VerifySubtreeBounds);
  }

  private static boolean staysApart(Dirfrag f) {
    return f.state().contains(Flag.EXPORTBOUND) || f.state().contains(Flag.AUXSUBTREE);
  }
}
