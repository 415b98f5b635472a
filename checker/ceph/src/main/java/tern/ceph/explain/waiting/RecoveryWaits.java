package tern.ceph.explain.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Instance;
import tern.kernel.journal.Entry;

/// Describes what a rank is waiting for after it has failed, or while it is recovering or starting.
///
/// Each [Wait] is built from a phrase for the awaited thing, a search for its [Blocker], and the
/// reason that the report gives if that search finds none.
record RecoveryWaits(ClusterView view) {
  /// Returns the recovery of rank `r` with everything that it waits for, or empty if no recovery is
  /// pending.
  Optional<PendingActivity> pending(Rank r) {
    return switch (view.instance(r)) {
      case HALTED -> halted(r);
      case UNBOOTED ->
          Optional.of(
              PendingActivity.of(
                  activity(r, "BOOTING"),
                  "its new process to boot",
                  () -> view.nextMap(r),
                  "no map that starts the rank is in flight"));
      case RUNS -> running(r);
      case STOPPED -> Optional.empty();
    };
  }

  /// Returns a dependency on the recovery of rank `r`, or empty if no recovery is pending.
  Optional<Blocker> blocker(Rank r) {
    return pending(r).flatMap(PendingActivity::blocker);
  }

  /// Returns the blocker that keeps rank `r` from learning that rank `q` has failed or stopped.
  Optional<Blocker> newsOfFailure(Rank r, Rank q) {
    return hasUndetectedCrash(q) ? blocker(q) : view.outdatedMap(r, q);
  }

  /// Finds the first rank that is down or whose recovery is in one of `states`, and returns its
  /// recovery as a [Blocker]. The states are read from the monitor's map. A crashed rank counts as
  /// down even if that map does not show its failure yet.
  Optional<Blocker> rankStillIn(State... states) {
    return Blocker.first(
        view.ranks(),
        q -> {
          var state = view.publishedState(q);
          return List.of(states).contains(state) || state == State.FAILED || hasUndetectedCrash(q)
              ? blocker(q)
              : Optional.empty();
        });
  }

  /// Finds what has to happen before rank `r` resends an unanswered request. A rank resends such
  /// requests when its map shows that a recovering rank has reached the `rejoin` state. Ceph:
  /// `MDCache::kick_discovers`.
  Optional<Blocker> beforeRejoin(Rank r) {
    return rankStillIn(State.REPLAY, State.RESOLVE, State.RECONNECT).or(() -> view.nextMap(r));
  }

  /// Whether a rank has crashed and the monitor's map does not show that yet.
  private boolean hasUndetectedCrash(Rank r) {
    return view.instance(r) == Instance.HALTED && view.map().isUp(r);
  }

  private Activity activity(Rank r, String phase) {
    return Activity.inPhase(Activity.Kind.RECOVERY, view.mds(r), phase);
  }

  /// Returns a [PendingActivity] in which `activity` waits only for `event` to happen.
  private Optional<PendingActivity> waitingForStep(
      Activity activity, String what, Event event, String reason) {
    return Optional.of(PendingActivity.of(activity, what, () -> view.step(event), reason));
  }

  /// Returns the recovery of a rank whose process has crashed.
  private Optional<PendingActivity> halted(Rank r) {
    return switch (view.publishedState(r)) {
      case STOPPED -> Optional.empty();
      case FAILED ->
          waitingForStep(
              activity(r, "FAILED"),
              "a standby to take its place",
              new Event.PublishReplay(r),
              "the model's budget of standbys is used up");
      case STARTING, REPLAY, RESOLVE, RECONNECT, REJOIN, ACTIVE, STOPPING ->
          waitingForStep(
              activity(r, "HALTED"),
              "the monitor to detect the crash",
              new Event.PublishFailed(r),
              "the monitor never publishes that map");
    };
  }

  /// Returns the recovery of a rank whose process runs, or empty if the rank is not recovering.
  private Optional<PendingActivity> running(Rank r) {
    if (view.publishedState(r) == State.FAILED) {
      return waitingForStep(
          activity(r, "FAILED"),
          "its process to exit",
          new Event.Halt(r),
          "the process cannot exit");
    }
    var state = view.mds(r).state();
    if (!state.isRecovering() && state != State.STARTING) {
      return Optional.empty();
    }
    return Optional.of(towardsNextState(r, state));
  }

  /// Returns the recovery or start of a running rank, with all that keeps the rank in `state`.
  private PendingActivity towardsNextState(Rank r, State state) {
    var activity = activity(r, state.name());
    if (awaitsMap(r)) {
      return new PendingActivity(activity, List.of(ownMap(activity)));
    }
    var grant = view.step(new Event.PublishWanted(r), new Event.PublishStopped(r));
    if (grant.isPresent()) {
      var wanted = view.cluster().monitor().asked().get(r).get();
      return PendingActivity.of(
          activity,
          "the monitor to advance it to " + wanted,
          () -> grant,
          "the monitor never publishes that map");
    }
    var waits = waitsIn(activity, state);
    if (waits.isEmpty()) {
      return PendingActivity.of(
          activity,
          "its next state",
          Optional::empty,
          "the monitor has no request for a new state that it can grant");
    }
    return new PendingActivity(activity, waits);
  }

  /// Whether a rank's state cannot change before it takes a newer map: the monitor has given it
  /// another state, or ignores its request because its map is old.
  boolean awaitsMap(Rank r) {
    var cluster = view.cluster();
    return view.publishedState(r) != view.mds(r).state()
        || (cluster.monitor().asked().containsKey(r) && cluster.behind().contains(r));
  }

  /// Returns a rank's wait for a newer MDS map, for a reason that [#awaitsMap] gives.
  Wait ownMap(Activity activity) {
    var published = view.publishedState(activity.at());
    return new Wait(
        activity,
        published == view.mds(activity.at()).state()
            ? "the newest map, without which the monitor ignores its request"
            : "the map in which it is " + published,
        () -> view.nextMap(activity.at()),
        "no map is in flight to the rank");
  }

  /// Returns what a rank in `state` waits for before it asks the monitor for its next state.
  private List<Wait> waitsIn(Activity activity, State state) {
    var messages = new RecoveryMessages(view);
    return switch (state) {
      case RESOLVE -> messages.resolves(activity);
      case RECONNECT -> {
        var waits = new ArrayList<>(reconnects(activity));
        if (view.mds(activity.at()).recovery().snapTable().awaited()) {
          waits.add(messages.snapTable(activity));
        }
        yield waits;
      }
      case REJOIN ->
          Stream.concat(beforeRejoinAcks(activity.at()).stream(), messages.acks(activity).stream())
              .toList();
      case STARTING ->
          List.of(
              new Wait(
                  activity,
                  "the other ranks to recover",
                  () -> rankStillIn(State.REPLAY, State.RESOLVE, State.RECONNECT, State.REJOIN),
                  "no other rank is recovering"));
      case REPLAY, ACTIVE, STOPPING, STOPPED, FAILED -> List.of();
    };
  }

  /// Returns one wait for each client that has neither reconnected nor timed out.
  private List<Wait> reconnects(Activity activity) {
    var r = activity.at();
    return view.mds(r)
        .sessionMap()
        .reconnectGather()
        .toJavaStream()
        .map(c ->
            new Wait(
                activity,
                c + " to reconnect",
                () ->
                    view.step(
                        new Event.ClientReconnect(c, r),
                        new Event.HandleClientReconnect(r, c),
                        new Event.ReconnectTick(r, c)),
                c + " does not reconnect, and r" + r + " never times the client out"))
        .toList();
  }

  /// Returns everything that recovering rank `r` must wait for before it acks the other ranks'
  /// rejoin messages.
  List<Wait> beforeRejoinAcks(Rank r) {
    var activity = activity(r, State.REJOIN.name());
    var m = view.mds(r);
    var messages = new RecoveryMessages(view);
    var waits = new ArrayList<Wait>();
    if (m.recovery().rejoinsPending()) {
      waits.addAll(messages.resolves(activity));
    } else if (!m.map().isRejoining()) {
      waits.add(
          new Wait(
              activity,
              "all other ranks to finish resolve",
              () -> rankStillIn(State.REPLAY, State.RESOLVE).or(() -> view.nextMap(r)),
              "no rank is in resolve, and no map that starts the rejoin is in flight"));
    }
    waits.addAll(lookups(activity));
    waits.addAll(messages.rejoins(activity));
    if (m.journal().exists(Entry.ERejoinSessions.class::isInstance)) {
      waits.add(
          new Wait(
              activity,
              "its clients' sessions to open, including those for imported caps",
              () -> view.journalWrite(r, Entry.ERejoinSessions.class::isInstance),
              "the journal has no such entry"));
    }
    return waits;
  }

  /// Returns one [Wait] for each unfinished lookup by inode number. A recovering rank uses such a
  /// lookup to find a file's authority.
  List<Wait> lookups(Activity activity) {
    var unopened = view.mds(activity.at()).recovery().unopened();
    return unopened.toJavaStream().map(d -> lookup(activity, d)).toList();
  }

  private Wait lookup(Activity activity, Dir d) {
    var r = activity.at();
    var what = "the lookup of the authority for the file in " + d;
    var q = view.mds(r).recovery().openInos().get(d).get().checking();
    if (!q.isSomebody()) {
      return new Wait(activity, what, () -> beforeRejoin(r), "no rank is left to ask");
    }
    return new Wait(
        activity,
        what,
        () ->
            view.inFlight(q, r, m -> m instanceof Message.MMDSOpenInoReply it && it.dir().equals(d))
                .or(() ->
                    view.inFlight(
                        r, q, m -> m instanceof Message.MMDSOpenIno it && it.dir().equals(d)))
                .or(() -> beforeRejoin(r)),
        () -> new RecoveryMessages(view).whyNeverSent(r, q, Message.MMDSOpenInoReply.class));
  }
}
