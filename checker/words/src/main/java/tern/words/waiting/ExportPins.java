package tern.words.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;
import tern.kernel.pinning.AbortedRequest;
import tern.kernel.pinning.Grant;
import tern.kernel.pinning.Remote;

/// The waits for auth pins that an export's internal request takes at other ranks.
record ExportPins(World world) {
  /// Returns one wait for each rank that has yet to answer the topic's request for auth pins.
  List<Wait> answers(Topic topic, Remote remote) {
    int tid = topic.attempt();
    return remote
        .waitingOnSlave()
        .toJavaStream()
        .map(q ->
            new Migration(world, topic)
                .reply(
                    q,
                    "MMDSExportAuthPinAck for attempt t" + tid,
                    x -> x instanceof Message.MMDSExportAuthPinAck it && it.tid() == tid,
                    x -> x instanceof Message.MMDSExportAuthPin it && it.tid() == tid,
                    Optional::empty))
        .toList();
  }

  /// Returns the task of a request that has outlived its export.
  Task request(Rank r, int tid, AbortedRequest request) {
    int incarnation = world.mds(r).incarnation();
    var topic = new Topic(Topic.Kind.REQUEST, r, incarnation, request.dir(), Rank.NONE, tid, "");
    var q = request.awaited();
    if (!q.equals(Rank.NONE)) {
      return Task.of(
          topic,
          "r" + q + " to be active again",
          () -> world.outdatedMap(r, q).or(() -> new Recoveries(world).blocker(q)),
          "r" + q + " never becomes active again");
    }
    var answers = answers(topic, request.remote());
    Predicate<Context> mine = c -> c instanceof Context.DispatchExportDir it && it.tid() == tid;
    return new Task(
        topic,
        answers.isEmpty() ? new Continuations(world).waits(topic, mine, "its cleanup") : answers);
  }

  /// Returns one task for each request of another rank that holds auth pins at rank `at`.
  List<Task> grants(Rank at) {
    return world
        .mds(at)
        .remoteRequests()
        .granted()
        .toVector()
        .map(grant -> grant(at, grant))
        .distinctBy(Task::topic)
        .toJavaList();
  }

  /// Returns the task of holding an auth pin until another rank's request ends.
  Task grant(Rank at, Grant grant) {
    var r = grant.rank();
    int tid = grant.tid();
    var topic = new Topic(Topic.Kind.GRANT, at, world.mds(at).incarnation(), Dir.NONE, r, tid, "");
    Predicate<Message> finish =
        x -> x instanceof Message.MMDSExportRequestFinish it && it.tid() == tid;
    var end =
        new Wait(
            topic,
            "the end of r%s's request (t%d)".formatted(r, tid),
            () ->
                world
                    .inFlight(r, at, finish)
                    .or(() -> world.isKnown(r, at) ? requester(r, tid) : Optional.empty())
                    .or(() -> new Recoveries(world).loss(at, r)),
            () ->
                "r%s never learns that the request has ended".formatted(at)
                    + world.history().fate(r, at, finish).map(fate -> "; " + fate).orElse(""));
    return new Task(topic, List.of(end));
  }

  /// Returns a dependency on the export, or the leftover request, with the given attempt number.
  private Optional<Blocker> requester(Rank r, int tid) {
    var m = world.mds(r);
    return m.exports()
        .find(e -> e._2.tid() == tid && e._2 instanceof Export.Requested)
        .map(e -> Exports.of(world, r, e._1).task())
        .orElse(() -> m.remoteRequests().aborted().get(tid).map(it -> request(r, tid, it)))
        .toJavaOptional()
        .flatMap(Task::blocker);
  }
}
