package tern.kernel.cache;

import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.Rank;

/// A directory fragment (dirfrag) in one rank's cache.
///
/// TLA+: `mds[r].cache[d]`. Ceph: `CDir`.
///
/// @param dirAuth the authority of a dirfrag that is a subtree root; otherwise [DirAuth#INHERIT]
/// @param auth the auth bit: whether this is the authoritative copy rather than a replica
/// @param replicas the ranks that hold a replica, each with its nonce; empty in a replica
/// @param nonce the number that distinguishes this replica from earlier ones at the same rank
/// @param authPins the number of auth pins on the dirfrag and its entries
/// @param freeze the root of the freezing or frozen subtree around the dirfrag, or [Dir#NONE]
/// @param frozen whether that freeze is complete
/// @param state the migrator's flags, and whether the dirfrag is empty
public record Dirfrag(
    @With DirAuth dirAuth,
    boolean auth,
    @With TreeMap<Rank, Integer> replicas,
    @With int nonce,
    @With(PRIVATE) int authPins,
    Dir freeze,
    boolean frozen,
    @With(PRIVATE) TreeSet<Flag> state) {

  /// A state flag of a dirfrag. Ceph: the `CDir::STATE_` of the same name; `EMPTY` has none.
  public enum Flag {
    /// The root of an export.
    EXPORTING,
    /// A bound (nested subtree root) of an export.
    EXPORTBOUND,
    /// The root of an import.
    IMPORTING,
    /// A bound (nested subtree root) of an import.
    IMPORTBOUND,
    /// The root of a subtree that must not merge into its parent's.
    AUXSUBTREE,
    /// An authoritative dirfrag without entries. Ceph: `CDir::get_num_head_items`.
    EMPTY,
    /// A replica whose caps the authority may have taken, with the repair `OfferCapsOnce`. Ceph:
    /// `CInode::STATE_EXPORTINGCAPS`.
    @Internal
    EXPORTINGCAPS
  }

  /// Creates an authoritative dirfrag. TLA+: `AuthDirfrag`.
  public static Dirfrag auth(DirAuth dirAuth, TreeMap<Rank, Integer> replicas) {
    return new Dirfrag(
        dirAuth,
        /* auth= */ true,
        replicas,
        /* nonce= */ 0,
        /* authPins= */ 0,
        Dir.NONE,
        /* frozen= */ false,
        /* state= */ TreeSet.empty());
  }

  /// Creates a replica of another rank's dirfrag. TLA+: `ReplicaDirfrag`.
  public static Dirfrag replica(DirAuth dirAuth, int nonce) {
    return new Dirfrag(
        dirAuth,
        /* auth= */ false,
        /* replicas= */ TreeMap.empty(),
        nonce,
        /* authPins= */ 0,
        Dir.NONE,
        /* frozen= */ false,
        /* state= */ TreeSet.empty());
  }

  /// Whether this dirfrag has an authority pair of its own. TLA+: `IsSubtreeRoot`. Ceph:
  /// `CDir::is_subtree_root`.
  public boolean isSubtreeRoot() {
    return !dirAuth.equals(DirAuth.INHERIT);
  }

  /// Whether this dirfrag is known to have no entries, which only its authority tracks. TLA+:
  /// `IsEmpty`. Ceph: `CDir::get_num_head_items`.
  public boolean isEmpty() {
    return state.contains(Flag.EMPTY);
  }

  /// Whether this dirfrag is freezing or frozen.
  public boolean inFreeze() {
    return !freeze.equals(Dir.NONE);
  }

  /// Returns a copy with another auth bit, replica map and nonce (replica version number).
  public Dirfrag withAuth(boolean next, TreeMap<Rank, Integer> nextReplicas, int nextNonce) {
    return new Dirfrag(dirAuth, next, nextReplicas, nextNonce, authPins, freeze, frozen, state);
  }

  /// Returns a copy that is a replica, for a dirfrag whose authority has passed to another rank.
  /// The replica map and the `EMPTY` flag are dropped, since only the authority keeps them.
  public Dirfrag handedOver(int nextNonce) {
    return withAuth(false, TreeMap.empty(), nextNonce).unflag(Flag.EMPTY);
  }

  /// Returns a copy with `more` auth pins added, or removed if `more` is negative.
  public Dirfrag addAuthPins(int more) {
    return withAuthPins(authPins + more);
  }

  /// Returns a copy that is part of the freezing or frozen subtree at `root`. If `root` is
  /// [Dir#NONE], the copy is neither freezing nor frozen.
  public Dirfrag withFreeze(Dir root, boolean complete) {
    return new Dirfrag(dirAuth, auth, replicas, nonce, authPins, root, complete, state);
  }

  /// Returns a copy with a flag set. TLA+: `Flag`.
  public Dirfrag flag(Flag flag) {
    return withState(state.add(flag));
  }

  /// Returns a copy with a flag cleared. TLA+: `Unflag`.
  public Dirfrag unflag(Flag flag) {
    return state.contains(flag) ? withState(state.remove(flag)) : this;
  }
}
