package tern.ceph.explain.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cluster.Instance;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;

/// Describes what a stopping rank is waiting for, in the order in which its shutdown checks these
/// conditions. Ceph: `MDCache::shutdown_pass`.
record StopWaits(ClusterView view, Rank r) {
  /// Returns the rank's shutdown with everything that it waits for, or empty if the rank is not
  /// stopping.
  Optional<PendingActivity> pending() {
    boolean stopping = view.publishedState(r) == State.STOPPING || mds().state() == State.STOPPING;
    return stopping && view.instance(r) == Instance.RUNS && view.publishedState(r) != State.FAILED
        ? Optional.of(new PendingActivity(activity(), waits()))
        : Optional.empty();
  }

  Activity activity() {
    return Activity.of(Activity.Kind.STOP, mds());
  }

  Mds mds() {
    return view.mds(r);
  }

  private List<Wait> waits() {
    if (new RecoveryWaits(view).awaitsMap(r)) {
      return List.of(new RecoveryWaits(view).ownMap(activity()));
    }
    if (view.cluster().monitor().asked().get(r).contains(State.STOPPED)) {
      return List.of(
          step(
              "the monitor to mark it stopped",
              new Event.PublishStopped(r),
              "the monitor never publishes that map"));
    }
    var all = new ArrayList<>(migrations(_ -> true));
    all.addAll(new SubtreesToDrain(this).waits());
    all.addAll(new ReplicasToTrim(this).waits());
    mds().sessionMap().sessions().keySet().forEach(c -> all.add(session(c)));
    if (!mds().journal().isEmpty()) {
      all.add(durable("its journal to be durable", _ -> true));
    }
    if (all.isEmpty()) {
      all.add(
          step(
              "its final shutdown pass",
              new Event.ShutdownPass(r),
              "the rank has already asked to be marked stopped"));
    }
    return List.copyOf(all);
  }

  private Wait step(String what, Event event, String reason) {
    return new Wait(activity(), what, () -> view.step(event), reason);
  }

  /// Returns the wait for a journal entry that matches `wanted` to become durable.
  Wait durable(String what, Predicate<Entry> wanted) {
    return new Wait(activity(), what, () -> view.journalWrite(r, wanted), "its journal is empty");
  }

  /// Returns one [Wait] for the end of each of the rank's exports and imports. Only migrations
  /// whose subtree root matches the predicate `roots` are included.
  List<Wait> migrations(Predicate<Dir> roots) {
    return PendingActivities.migrations(view, r).stream()
        .filter(it -> roots.test(it.activity().dir()))
        .map(it -> Wait.forEnd(activity(), it.activity().label(), it))
        .toList();
  }

  /// Returns the wait for the end of a client's session, which also releases the client's caps.
  Wait session(Client c) {
    var what = "the session of " + c + " to end";
    return switch (mds().sessionMap().sessions().get(c).get().state()) {
      case CLOSED, OPENING, OPEN, STALE ->
          new Wait(
              activity(),
              what,
              this::closingSessions,
              "a finished import has left a session marked as importing");
      case CLOSING, KILLING ->
          new Wait(
              activity(),
              what,
              () ->
                  view.journalWrite(
                      r, e -> e instanceof Entry.ESession it && it.client().equals(c)),
              "the journal has no entry that closes the session");
    };
  }

  /// Finds what has to happen before the stopping rank closes its client sessions. A rank closes
  /// them once it has no subtrees left.
  private Optional<Blocker> closingSessions() {
    return view.step(new Event.ShutdownSessions(r))
        .or(() -> Blocker.behind(new SubtreesToDrain(this).waits()))
        .or(() -> Blocker.behind(migrations(_ -> true)))
        .or(() -> Blocker.behind(new ClientAcks(view, r).notices(activity())))
        .or(() -> view.journalWrite(r, _ -> true));
  }
}
