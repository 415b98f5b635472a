package tern.words.waiting;

import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;

/// The waits of a rank for replicas that it has requested with `MDiscover`.
record Questions(World world) {
  /// Returns the wait for a replica of the inode of `d`.
  Wait inode(Topic topic, Dir d) {
    var r = topic.at();
    var above = world.tree().parentOf(d);
    Predicate<Message.MDiscover> request = m -> m.base().equals(above) && leadsTo(m.want(), d);
    Predicate<Message.MDiscoverReply> reply =
        m -> m.inodes().contains(d) || (m.base().equals(above) && leadsTo(m.want(), d));
    Predicate<Context> deferred =
        c ->
            c instanceof Context.RetryDiscoverPath(var dir, var want)
                && dir.equals(above)
                && leadsTo(want, d);
    var asking = Topic.of(Topic.Kind.QUESTION, world.mds(r), d);
    return new Wait(
        topic,
        "the inode of " + d,
        () ->
            discover(r, request, reply)
                .or(() -> new Continuations(world).blocker(asking, deferred))
                .or(() -> new Recoveries(world).beforeRejoin(r)),
        "no discover request or reply is in flight");
  }

  /// Whether the path to `want` passes through `d`.
  private boolean leadsTo(Dir want, Dir d) {
    return !want.equals(Dir.NONE) && world.tree().isWithin(want, d);
  }

  /// Returns the wait for a replica of the dirfrag `d`.
  Wait dirfrag(Topic topic, Dir d) {
    var r = topic.at();
    Predicate<Message.MDiscover> request = m -> m.base().equals(d) && m.wantsBaseDir();
    Predicate<Message.MDiscoverReply> reply =
        m -> m.dirs().containsKey(d) || (m.base().equals(d) && m.wantsBaseDir());
    return new Wait(
        topic,
        "a replica of " + d,
        () -> discover(r, request, reply).or(() -> new Recoveries(world).beforeRejoin(r)),
        "no discover request or reply is in flight");
  }

  /// Finds the reply in flight, the request in flight, or the rank that has deferred the request.
  private Optional<Blocker> discover(
      Rank r, Predicate<Message.MDiscover> request, Predicate<Message.MDiscoverReply> reply) {
    Predicate<Context> deferred =
        c ->
            c instanceof Context.RetryDiscover(var from, var m)
                && from.equals(r)
                && request.test(m);
    return Blocker.first(
        world.others(r),
        q ->
            world
                .inFlight(q, r, m -> m instanceof Message.MDiscoverReply it && reply.test(it))
                .or(() ->
                    world.inFlight(
                        r, q, m -> m instanceof Message.MDiscover it && request.test(it)))
                .or(() ->
                    new Continuations(world).blocker(Topic.ofReply(world.mds(q), r), deferred)));
  }
}
