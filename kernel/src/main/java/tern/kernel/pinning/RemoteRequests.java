package tern.kernel.pinning;

import static lombok.AccessLevel.PACKAGE;
import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// A rank's records of the auth pins that exports request across ranks. The requests of this rank's
/// running exports are not here; each is stored in its export.
///
/// TLA+: `remoteRequests`. Ceph: `MDCache::active_requests`.
///
/// @param aborted this rank's requests that have outlived their export, by attempt id
/// @param granted the auth pins granted to other ranks' exports
/// @param scatters the ranks whose answer a scatter lock needs before an export can take it, by the
///   dirfrag of the lock's inode
public record RemoteRequests(
    @With(PACKAGE) TreeMap<Integer, AbortedRequest> aborted,
    @With(PRIVATE) TreeSet<Grant> granted,
    @With(PRIVATE) TreeMap<Dir, TreeSet<Rank>> scatters) {
  /// The value with no requests. TLA+: `NoRequests`.
  public static final RemoteRequests NONE =
      new RemoteRequests(TreeMap.empty(), TreeSet.empty(), /* scatters= */ TreeMap.empty());

  /// Returns the ranks whose answer a scatter lock of the inode of `d` needs. TLA+: `Unanswered`.
  public TreeSet<Rank> unanswered(Dir d) {
    return scatters.getOrElse(d, TreeSet.empty());
  }

  /// Returns a copy with another value of [#unanswered] for `d`.
  public RemoteRequests withUnanswered(Dir d, TreeSet<Rank> ranks) {
    return withScatters(ranks.isEmpty() ? scatters.remove(d) : scatters.put(d, ranks));
  }

  /// Whether an aborted request keeps the subtree root `d` in the cache. TLA+: `KeepsDirfrag`.
  public boolean keepsDirfrag(Dir d) {
    return aborted.values().exists(request -> request.dir().equals(d));
  }

  /// Whether an aborted request keeps the inode of `d` in the cache. TLA+: `KeepsInode`.
  public boolean keepsInode(Dir d) {
    return aborted.values().exists(request -> request.remote().asked().contains(d));
  }

  /// Returns the dirfrags whose inodes are pinned here for one request of another rank. TLA+:
  /// `Granted`.
  public TreeSet<Dir> grantedTo(Rank from, int tid) {
    return TreeSet.ofAll(
        granted.filter(g -> g.rank().equals(from) && g.tid() == tid).toVector().map(Grant::dir));
  }

  /// Returns the ids of a rank's requests that hold an auth pin here.
  TreeSet<Integer> tidsOf(Rank from) {
    return TreeSet.ofAll(granted.filter(g -> g.rank().equals(from)).toVector().map(Grant::tid));
  }

  /// Returns a copy with one more granted pin.
  RemoteRequests grant(Grant pin) {
    return withGranted(granted.add(pin));
  }

  /// Returns a copy in which `pin` is no longer granted.
  RemoteRequests withdraw(Grant pin) {
    return withGranted(granted.remove(pin));
  }

  /// Returns a copy that stores `request` as the aborted request of export attempt `tid`.
  public RemoteRequests abort(int tid, AbortedRequest request) {
    return withAborted(aborted.put(tid, request));
  }
}
