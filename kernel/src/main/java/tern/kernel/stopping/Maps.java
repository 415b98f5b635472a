package tern.kernel.stopping;

import io.vavr.collection.TreeSet;
import tern.kernel.Assertion;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.Waiter.On;
import tern.kernel.exporting.Queueing;
import tern.kernel.failure.Loss;
import tern.kernel.recovery.Follow;

/// A rank's handling of the MDS maps that the monitor publishes.
public final class Maps {
  private Maps() {}

  /// Handles the MDS map in `input`. The event may select any of the maps pending for this rank,
  /// and the older ones are then skipped. TLA+: `HandleMdsMap`. Ceph: `MDSRank::handle_mds_map`.
  public static Transition handleMdsMap(Turn turn, Input input) {
    return switch (input) {
      case Input.Published(var map) -> turn.act(t -> seeMap(t, map));
      case Input.Nothing _,
          Input.Mail _,
          Input.Said _,
          Input.Lease _,
          Input.Unaware _,
          Input.Blacklisted _,
          Input.Standing _ ->
          new Transition.Disabled("k <= Len(maps[r])");
    };
  }

  /// Installs a new MDS map and reacts to it. A rank in `STARTING` or `REPLAY` only stores the map,
  /// and wakes its waiters. A rank that the map marks as stopped takes no further part. TLA+:
  /// `SeeMap`.
  public static Step seeMap(Step t, MdsMap map) {
    var before = t.mds().map();
    var seen = Departures.forget(t.with(x -> x.withMap(map)), before);
    if (skipsActive(t.mds(), map) && !t.rules().repairs(Repair.PassThroughActive)) {
      return seen.die(Assertion.HandleMdsMapStopping);
    }
    if (Shutdown.hindersStop(t.rules(), seen.mds())) {
      return seen.halt();
    }
    return switch (map.stateOf(t.mds().rank())) {
      case RESOLVE, RECONNECT, REJOIN, ACTIVE, STOPPING ->
          handleChanges(seen, before)
              .then(x -> StoppedPeers.dropStopped(x, before))
              .then(StoppedPeers::failDiscovers)
              .then(x -> resumeQueue(x, before))
              .then(Maps::sendDeferred)
              .wakeAll(On.Map);
      case STARTING, REPLAY, STOPPED, FAILED -> seen.wakeAll(On.Map);
    };
  }

  /// Processes the export queue when the cluster is no longer degraded (repair
  /// `ResumeAfterCancel`). TLA+: `ResumeQueue`.
  private static Step resumeQueue(Step t, MdsMap before) {
    boolean recovered = before.isDegraded() && !t.mds().map().isDegraded();
    return recovered && t.rules().repairs(Repair.ResumeAfterCancel)
        ? Queueing.maybeDoQueuedExport(t)
        : t;
  }

  /// Sends the messages that Reef has held back for ranks that have reached `RESOLVE` or are
  /// active, to whichever incarnation holds the rank by now. TLA+: `SendDeferred`.
  private static Step sendDeferred(Step t) {
    var recovery = t.mds().recovery();
    if (recovery.deferred().isEmpty()) {
      return t;
    }
    var map = t.mds().map();
    var ready = recovery.deferred().filterKeys(q -> map.isUp(q) && !map.isBootstrapping(q));
    var rest = recovery.withDeferred(recovery.deferred().removeAll(ready.keySet()));
    var step = t.with(m -> m.withRecovery(rest));
    for (var q : ready.keysIterator()) {
      for (var message : ready.get(q).get()) {
        step = step.send(q, message);
      }
    }
    return step;
  }

  /// Whether a new map moves this rank to `STOPPING` although the rank never saw itself as
  /// `ACTIVE`. In Nautilus a rank in `STARTING` then fails an assertion, and a rank in `REJOIN`
  /// restarts its daemon; in Reef both restart. The model treats each case as that assertion
  /// failure. TLA+: `SkipsActive`.
  private static boolean skipsActive(Mds m, MdsMap map) {
    return map.stateOf(m.rank()) == State.STOPPING && !m.map().isActiveOrStopping(m.rank());
  }

  /// Reacts to the changes in a map, in this order: newly failed ranks, new incarnations, the
  /// progress of a recovery and, if this rank is active or stopping, newly stopped ranks.
  private static Step handleChanges(Step t, MdsMap before) {
    var m = t.mds();
    var now = m.map();
    var failed = newly(State.FAILED, before, now).filter(q -> hasRun(t, before, q));
    var joined = now.up().remove(m.rank()).filter(q -> hasNewIncarnation(before, now, q));
    boolean someJoinedRankRecovers = joined.exists(q -> !startsAfterStop(before, now, q));
    var step = t;
    for (var q : failed) {
      step = step.then(x -> Loss.handleMdsFailure(x, q));
    }
    for (var q : joined) {
      step = step.then(x -> handleNewIncarnation(x, before, q));
    }
    step = step.then(x -> Follow.followRecovery(x, before, someJoinedRankRecovers));
    if (now.isActiveOrStopping(m.rank())) {
      for (var q : newly(State.STOPPED, before, now)) {
        step = step.then(x -> Loss.handleMdsFailureOrStop(x, q));
      }
    }
    return step;
  }

  /// Whether this rank takes note that `q` was running before it failed. Ceph does so only if its
  /// previous map shows it; the repair `ContinueAfterStop` also counts a rank that was stopped
  /// there, and so has started since.
  private static boolean hasRun(Step t, MdsMap before, Rank q) {
    boolean started =
        before.stateOf(q) == State.STOPPED && t.rules().repairs(Repair.ContinueAfterStop);
    return before.isUp(q) || started;
  }

  /// Returns the ranks that are in `state` in the new map, but were not in the previous one.
  private static TreeSet<Rank> newly(State state, MdsMap before, MdsMap now) {
    return TreeSet.ofAll(
        now.state().filter((q, there) -> there == state && before.stateOf(q) != state).keySet());
  }

  /// Whether rank `q` was down in the previous map, or has a new incarnation.
  private static boolean hasNewIncarnation(MdsMap before, MdsMap now, Rank q) {
    return !before.isUp(q) || before.incarnationOf(q) != now.incarnationOf(q);
  }

  /// Whether rank `q` has started again after an orderly stop. Such a rank owns nothing and needs
  /// no recovery.
  private static boolean startsAfterStop(MdsMap before, MdsMap now, Rank q) {
    return !before.isUp(q) && (now.stateOf(q) == State.STARTING || now.isActiveOrStopping(q));
  }

  /// Handles a new incarnation of rank `q`. This rank may have skipped the maps in which `q` failed
  /// or stopped, so it handles that loss now. If it has handled the same failure before, the
  /// repetition has little effect. TLA+: `SeeReplaced`, `SeeJoined`.
  private static Step handleNewIncarnation(Step t, MdsMap before, Rank q) {
    return switch (t.mds().map().stateOf(q)) {
      case REPLAY, RESOLVE -> Loss.handleMdsFailure(t, q);
      case STARTING, ACTIVE -> handleStartAfterStop(t, before, q);
      case STOPPING ->
          t.rules().repairs(Repair.AcceptStopping)
              ? handleStartAfterStop(t, before, q)
              : dieOnUnexpectedState(t, before, q);
      case RECONNECT, REJOIN, STOPPED, FAILED -> dieOnUnexpectedState(t, before, q);
    };
  }

  /// Handles the stop of rank `q`, if this rank has skipped the map that showed it.
  private static Step handleStartAfterStop(Step t, MdsMap before, Rank q) {
    return before.isUp(q) ? Loss.handleMdsFailureOrStop(StoppedPeers.forgetAck(t, q), q) : t;
  }

  private static Step dieOnUnexpectedState(Step t, MdsMap before, Rank q) {
    return t.die(before.isUp(q) ? Assertion.HandleMdsMapIncarnation : Assertion.HandleMdsMapJoined);
  }
}
