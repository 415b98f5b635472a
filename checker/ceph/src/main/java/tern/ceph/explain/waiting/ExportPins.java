package tern.ceph.explain.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Context;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;
import tern.kernel.pinning.AbortedRequest;
import tern.kernel.pinning.Grant;
import tern.kernel.pinning.Remote;

/// Describes the waits that arise when an export takes auth pins at other ranks. The export takes
/// the pins through an internal request, which can outlive the export.
record ExportPins(ClusterView view) {
  /// Returns one wait for each rank that has yet to answer the activity's request for auth pins.
  List<Wait> answers(Activity activity, Remote remote) {
    int tid = activity.attempt();
    return remote
        .waitingOnSlave()
        .toJavaStream()
        .map(q ->
            new MigrationWaits(view, activity)
                .reply(
                    q,
                    "MMDSExportAuthPinAck for attempt t" + tid,
                    message ->
                        message instanceof Message.MMDSExportAuthPinAck it && it.tid() == tid,
                    message -> message instanceof Message.MMDSExportAuthPin it && it.tid() == tid,
                    Optional::empty))
        .toList();
  }

  /// Returns the [PendingActivity] of a request that has outlived its export, with everything that
  /// the request waits for. An export starts such an internal request to take its auth pins.
  PendingActivity request(Rank r, int tid, AbortedRequest request) {

    var activity = Activity.ofRequest(view.mds(r), request.dir(), tid);
    var q = request.awaited();
    if (!q.equals(Rank.NONE)) {
      return PendingActivity.of(
          activity,
          "r" + q + " to be active again",
          () -> view.outdatedMap(r, q).or(() -> new RecoveryWaits(view).blocker(q)),
          "r" + q + " never becomes active again");
    }
    var answers = answers(activity, request.remote());
    Predicate<Context> mine = c -> c instanceof Context.DispatchExportDir it && it.tid() == tid;
    return new PendingActivity(
        activity,
        answers.isEmpty() ? new ContextWaits(view).waits(activity, mine, "its cleanup") : answers);
  }

  /// Returns one [PendingActivity] for each remote request on whose behalf rank `at` holds auth
  /// pins.
  List<PendingActivity> grants(Rank at) {
    return view.mds(at)
        .remoteRequests()
        .granted()
        .toVector()
        .map(grant -> grant(at, grant))
        .distinctBy(PendingActivity::activity)
        .toJavaList();
  }

  /// Returns the [PendingActivity] in which rank `at` holds an auth pin for another rank's request,
  /// and waits for that request to end.
  PendingActivity grant(Rank at, Grant grant) {
    var r = grant.rank();
    int tid = grant.tid();
    var activity = Activity.ofGrant(view.mds(at), r, tid);
    Predicate<Message> finish =
        message -> message instanceof Message.MMDSExportRequestFinish it && it.tid() == tid;
    var end =
        new Wait(
            activity,
            "the end of r%s's request (t%s)".formatted(r, tid),
            () ->
                view.inFlight(r, at, finish)
                    .or(() -> view.isKnown(r, at) ? requester(r, tid) : Optional.empty())
                    .or(() -> new RecoveryWaits(view).newsOfFailure(at, r)),
            () ->
                "r%s never learns that the request has ended".formatted(at)
                    + view.history().fate(r, at, finish).map(fate -> "; " + fate).orElse(""));
    return new PendingActivity(activity, List.of(end));
  }

  /// Returns a dependency on rank `r`'s export with the attempt number `tid`. If that export has
  /// ended but its internal request remains, returns a dependency on the request.
  private Optional<Blocker> requester(Rank r, int tid) {
    var m = view.mds(r);
    return m.exports()
        .filterValues(export -> export.tid() == tid && export instanceof Export.Requested)
        .keySet()
        .headOption()
        .map(dir -> ExportWaits.of(view, r, dir).pending())
        .orElse(() -> m.remoteRequests().aborted().get(tid).map(it -> request(r, tid, it)))
        .toJavaOptional()
        .flatMap(PendingActivity::blocker);
  }
}
