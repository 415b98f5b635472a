package tern.kernel.cache;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Step;

/// A rank's table of the requests for replicas that have no reply yet.
///
/// TLA+: module `Discovery`. Ceph: `MDCache::discovers`.
public final class Discovers {
  private Discovers() {}

  /// Sends a request, and records it until its reply arrives. The request is recorded even if `to`
  /// is down. TLA+: `Ask`. Ceph: `MDCache::_create_discover`.
  static Step ask(Step t, Rank to, PendingDiscover request) {
    return t.with(m -> withAskedOf(m, to, askedOf(m, to).append(request)))
        .send(to, request.message());
  }

  /// Removes the oldest pending request that the reply answers. There may be none, since a repeated
  /// request can be answered twice. TLA+: `Answered`.
  static Step answered(Step t, Rank from, Message.MDiscoverReply reply) {
    return t.with(
        m -> withAskedOf(m, from, askedOf(m, from).removeFirst(it -> it.isAnsweredBy(reply))));
  }

  /// Repeats the pending requests that were sent to the ranks in `back`, which can answer again.
  /// TLA+: `KickDiscovers`. Ceph: `MDCache::kick_discovers`.
  public static Step kickDiscovers(Step t, TreeSet<Rank> back) {
    return back.foldLeft(
        t, (x, q) -> askedOf(t.mds(), q).foldLeft(x, (y, it) -> y.send(q, it.message())));
  }

  /// Whether a rank waits for the root dirfrag, which it has requested after its recovery. TLA+:
  /// `OpensRoot`. Ceph: the opposite of `MDCache::is_open`.
  public static boolean opensRoot(Mds m) {
    return !m.holds(Dir.ROOT)
        && askedOf(m, Rank.ROOT).contains(new PendingDiscover(Dir.ROOT, true, Dir.NONE));
  }

  private static Vector<PendingDiscover> askedOf(Mds m, Rank q) {
    return m.discovers().getOrElse(q, Vector.empty());
  }

  private static Mds withAskedOf(Mds m, Rank q, Vector<PendingDiscover> requests) {
    return m.withDiscovers(
        requests.isEmpty() ? m.discovers().remove(q) : m.discovers().put(q, requests));
  }
}
