package tern.ceph.explain.waiting;

import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.PendingDiscover;

/// Describes the replicas that a rank has requested with `MDiscover` and is still waiting for.
record DiscoverWaits(ClusterView view) {
  /// Returns the wait for a replica of the inode of `d`.
  Wait inode(Activity activity, Dir d) {
    var r = activity.at();
    var above = view.tree().parentOf(d);
    Predicate<Message.MDiscover> request = m -> m.base().equals(above) && leadsTo(m.want(), d);
    Predicate<Message.MDiscoverReply> reply =
        m -> m.inodes().contains(d) || (m.base().equals(above) && leadsTo(m.want(), d));
    Predicate<Context> deferred =
        c ->
            c instanceof Context.RetryDiscoverPath(var dir, var want)
                && dir.equals(above)
                && leadsTo(want, d);
    var asking = Activity.ofDir(Activity.Kind.DISCOVER, view.mds(r), d);
    return new Wait(
        activity,
        "the inode of " + d,
        () ->
            discover(r, request, reply)
                .or(() -> new ContextWaits(view).blocker(asking, deferred))
                .or(() -> new RecoveryWaits(view).beforeRejoin(r)),
        "no discover request or reply is in flight");
  }

  /// Whether the path to `want` passes through `d`.
  private boolean leadsTo(Dir want, Dir d) {
    return !want.equals(Dir.NONE) && view.tree().isWithin(want, d);
  }

  /// Returns the wait for a replica of the dirfrag `d`.
  Wait dirfrag(Activity activity, Dir d) {
    var r = activity.at();
    Predicate<Message.MDiscover> request = m -> m.base().equals(d) && m.wantsBaseDir();
    Predicate<Message.MDiscoverReply> reply =
        m -> m.dirs().containsKey(d) || (m.base().equals(d) && m.wantsBaseDir());
    return new Wait(
        activity,
        "a replica of " + d,
        () -> discover(r, request, reply).or(() -> new RecoveryWaits(view).beforeRejoin(r)),
        "no discover request or reply is in flight");
  }

  /// Returns the wait for the reply to a pending discover.
  Wait reply(Activity activity, Rank from, PendingDiscover pending) {
    var r = activity.at();
    // The pending discover keeps its message without the stamp that the network adds.
    Predicate<Message.MDiscover> request =
        m ->
            m.stamped(/* epoch= */ 0, /* sender= */ 0, /* receiver= */ 0).equals(pending.message());
    return new Wait(
        activity,
        "r" + from + "'s reply to a discover that starts at " + pending.base(),
        () ->
            discover(r, request, pending::isAnsweredBy)
                .or(() -> new RecoveryWaits(view).beforeRejoin(r)),
        "no discover request or reply is in flight");
  }

  /// Finds the reason why a discover request of rank `r` is unanswered: the reply is in flight, the
  /// request is in flight, or another rank has deferred the request.
  private Optional<Blocker> discover(
      Rank r, Predicate<Message.MDiscover> request, Predicate<Message.MDiscoverReply> reply) {
    Predicate<Context> deferred =
        c ->
            c instanceof Context.RetryDiscover(var from, var m)
                && from.equals(r)
                && request.test(m);
    return Blocker.first(
        view.others(r),
        q ->
            view.inFlight(q, r, m -> m instanceof Message.MDiscoverReply it && reply.test(it))
                .or(() ->
                    view.inFlight(r, q, m -> m instanceof Message.MDiscover it && request.test(it)))
                .or(() ->
                    new ContextWaits(view).blocker(Activity.ofReply(view.mds(q), r), deferred)));
  }
}
