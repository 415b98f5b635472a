package tern.kernel.pinning;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// The auth pins that an export's request holds or has requested at other ranks.
///
/// TLA+: `remote` of an export or of an aborted request. Ceph: `MDRequestImpl::More`.
///
/// @param pinned for each rank that has replied, the dirfrags whose inodes are pinned there
///   (possibly none)
/// @param asked the dirfrags whose inodes the request has asked to pin; they stay cached until it
///   ends
/// @param waitingOnSlave the ranks that have not replied yet
/// @param aborted whether the request must end, because a pin was refused or its export has ended
public record Remote(
    TreeMap<Rank, TreeSet<Dir>> pinned,
    TreeSet<Dir> asked,
    TreeSet<Rank> waitingOnSlave,
    boolean aborted) {
  /// The value for a request that has asked no other rank. TLA+: `NoRemote`.
  public static final Remote NONE =
      new Remote(TreeMap.empty(), TreeSet.empty(), TreeSet.empty(), /* aborted= */ false);

  /// Whether some rank has granted an auth pin on the inode of `x`. TLA+: `PinnedAfar`.
  public boolean hasPinned(Dir x) {
    return pinned.values().exists(all -> all.contains(x));
  }

  /// Returns the dirfrags whose inodes are pinned at rank `q`.
  TreeSet<Dir> pinnedAt(Rank q) {
    return pinned.getOrElse(q, TreeSet.empty());
  }

  /// Returns a copy that records a request to rank `q`.
  Remote asking(Rank q, TreeSet<Dir> wants) {
    return new Remote(pinned, asked.addAll(wants), waitingOnSlave.add(q), aborted);
  }

  /// Returns a copy that records the reply of rank `q`. `now` is the set of pins that the request
  /// holds at `q` after that reply.
  public Remote answered(Rank q, TreeSet<Dir> now, boolean refused) {
    return new Remote(pinned.put(q, now), asked, waitingOnSlave.remove(q), aborted || refused);
  }

  /// Returns a copy that no longer waits for rank `q`.
  Remote without(Rank q) {
    return new Remote(pinned, asked, waitingOnSlave.remove(q), aborted);
  }

  /// Returns a copy marked as aborted.
  Remote withAborted() {
    return new Remote(pinned, asked, waitingOnSlave, /* aborted= */ true);
  }
}
