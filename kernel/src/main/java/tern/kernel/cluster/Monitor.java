package tern.kernel.cluster;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;

/// The state of the Ceph monitor, which publishes the MDS maps.
///
/// TLA+: `monitor`. Ceph: `MDSMonitor`.
///
/// @param map the current MDS map
/// @param asked the states that ranks have asked for and not yet been given
public record Monitor(MdsMap map, TreeMap<Rank, State> asked) {
  /// The outcome of an event at the monitor.
  public sealed interface Publication {
    /// The event happened, and the monitor published a new map.
    ///
    /// @param next the monitor's new state
    /// @param readers the ranks to which the map is sent
    record Published(Monitor next, TreeSet<Rank> readers) implements Publication {}

    /// The event cannot happen in this state. `guard` quotes the conjunct of the spec that is
    /// false.
    record Disabled(String guard) implements Publication {}
  }

  /// Returns a copy that records a rank's request for a state.
  public Monitor ask(Rank r, State wanted) {
    return new Monitor(map, asked.put(r, wanted));
  }

  /// Returns a copy that has forgotten the request of a rank that crashed before it saw the newest
  /// map. TLA+: `LoseBeacon`.
  public Monitor loseBeacon(Rank r) {
    return new Monitor(map, asked.remove(r));
  }

  /// Applies an event to the monitor.
  ///
  /// A rank repeats its request for a state in every beacon, with the epoch of its map, and the
  /// monitor ignores a beacon with an old epoch. A crashed rank cannot repeat its request, so any
  /// new map ends it. TLA+: `Wants`, `PublishTo`. Ceph: `MDSMonitor::preprocess_beacon`.
  ///
  /// @param instances the status of each rank's daemon
  /// @param behind the running ranks that have yet to see the newest map
  /// @param holdsStarting whether the repair `HoldStarting` is enabled
  public Publication step(
      Event.AtMonitor event,
      TreeMap<Rank, Instance> instances,
      TreeSet<Rank> behind,
      boolean holdsStarting) {
    var outcome = decide(event, instances, behind, holdsStarting);
    if (outcome instanceof Publication.Published(var next, var readers)) {
      var repeated = next.asked.filterKeys(r -> !instances.get(r).contains(Instance.HALTED));
      return new Publication.Published(new Monitor(next.map, repeated), readers);
    }
    return outcome;
  }

  private Publication decide(
      Event.AtMonitor event,
      TreeMap<Rank, Instance> instances,
      TreeSet<Rank> behind,
      boolean holdsStarting) {
    return switch (event) {
      case Event.PublishStopped(var r) -> publishStopped(r, behind.contains(r));
      case Event.PublishReplay(var r) -> publishReplay(r, instances.get(r).get());
      case Event.PublishWanted(var r) -> publishWanted(r, behind.contains(r), holdsStarting);
      case Event.PublishFailed(var r) -> publishFailed(r, instances.get(r).get());
      case Event.PublishTarget(var r, var p) -> publishTarget(r, p);
      case Event.PublishStopping(var r) -> publishStopping(r);
      case Event.PublishStarting(var r) -> publishStarting(r, instances.get(r).get());
      case Event.PublishEpoch() -> publish(map);
      case Event.DropTarget(var r, var p) -> dropTarget(r, p);
    };
  }

  /// Marks a rank as stopped, at its own request. The rank is normally in `STOPPING`. It can also
  /// be in `REJOIN`, if its previous incarnation had given up everything and asked to stop before
  /// it failed. TLA+: `PublishStopped`.
  private Publication publishStopped(Rank r, boolean behind) {
    var now = map.stateOf(r);
    boolean may =
        asked.get(r).contains(State.STOPPED) && (now == State.STOPPING || now == State.REJOIN);
    return may ? grant(r, State.STOPPED, behind) : new Publication.Disabled("MayStop(r)");
  }

  /// Assigns a failed rank to a standby daemon, once the old daemon has halted.
  ///
  /// Waiting for the halt excludes no behaviour from the model. If the old daemon kept running, it
  /// could exchange messages only with ranks that have not yet received the new MDS map. It would
  /// therefore make no difference whether its steps came before or after those of the new daemon.
  /// TLA+: `PublishReplay`.
  private Publication publishReplay(Rank r, Instance instance) {
    if (map.stateOf(r) != State.FAILED) {
      return new Publication.Disabled("monitor.map.state[r] = \"failed\"");
    }
    return instance == Instance.HALTED
        ? begin(r, State.REPLAY)
        : new Publication.Disabled("mds[r].halted");
  }

  /// Moves a rank to the next state of recovery or start-up, as the rank has requested. A rank that
  /// recovers alone skips `RESOLVE`. If `holdsStarting` is true, a starting rank must wait while
  /// any rank has failed or is recovering. TLA+: `PublishWanted`.
  private Publication publishWanted(Rank r, boolean behind, boolean holdsStarting) {
    var wanted = asked.get(r).getOrElse(State.STOPPED);
    boolean held = holdsStarting && map.stateOf(r) == State.STARTING && map.isDegraded();
    return follows(wanted, map.stateOf(r)) && !held
        ? grant(r, wanted, behind)
        : new Publication.Disabled("MayGoOn(r)");
  }

  private Publication grant(Rank r, State wanted, boolean behind) {
    return behind ? new Publication.Disabled("~Behind(r)") : publish(map.withState(r, wanted));
  }

  /// Whether a rank in the state `now` may move to the state `wanted` during its recovery or
  /// start-up. TLA+: `MayGoOn`.
  private static boolean follows(State wanted, State now) {
    return switch (wanted) {
      case RESOLVE -> now == State.REPLAY;
      case RECONNECT -> now == State.RESOLVE || now == State.REPLAY;
      case REJOIN -> now == State.RECONNECT;
      case ACTIVE -> now == State.REJOIN || now == State.STARTING;
      case STARTING, REPLAY, STOPPING, STOPPED, FAILED -> false;
    };
  }

  /// Marks a rank as failed, as the monitor does when it misses the rank's heartbeats (beacons). If
  /// the rank's daemon is still running, it is not sent the new map, since it would only exit on
  /// seeing it. The model does not let a daemon fail before it has started, since that would be no
  /// different from a failure in `REPLAY`. TLA+: `PublishFailed`.
  private Publication publishFailed(Rank r, Instance instance) {
    if (!map.isUp(r)) {
      return new Publication.Disabled("Member(r)");
    }
    return instance == Instance.UNBOOTED
        ? new Publication.Disabled("~Unbooted(r)")
        : published(map.withState(r, State.FAILED), map.up().remove(r));
  }

  /// Tells the highest rank to stop, as when the cluster shrinks. Ranks stop one at a time, and not
  /// while any rank has failed or is recovering. TLA+: `PublishStopping`.
  private Publication publishStopping(Rank r) {
    if (r.equals(Rank.ROOT)) {
      return new Publication.Disabled("r # RootRank");
    }
    if (map.stateOf(r) != State.ACTIVE) {
      return new Publication.Disabled("map.state[r] = \"active\"");
    }
    boolean next =
        map.state()
            .forAll(rank ->
                rank._2 == State.STOPPED || (rank._2 == State.ACTIVE && rank._1.compareTo(r) <= 0));
    return next
        ? publish(map.withState(r, State.STOPPING))
        : new Publication.Disabled(
            "\\A q \\in Ranks \\ {r} : map.state[q] = \"stopped\""
                + " \\/ (q < r /\\ map.state[q] = \"active\")");
  }

  /// Restarts a stopped rank with a new daemon, as when the cluster grows. The event is disabled
  /// unless every rank is active or stopped. TLA+: `PublishStarting`.
  private Publication publishStarting(Rank r, Instance instance) {
    if (map.stateOf(r) != State.STOPPED) {
      return new Publication.Disabled("map.state[r] = \"stopped\"");
    }
    if (map.state().exists(rank -> rank._2 != State.ACTIVE && rank._2 != State.STOPPED)) {
      return new Publication.Disabled(
          "\\A q \\in Ranks : map.state[q] \\in {\"active\", \"stopped\"}");
    }
    return instance == Instance.STOPPED || instance == Instance.HALTED
        ? begin(r, State.STARTING)
        : new Publication.Disabled("mds[r].halted \\/ State(mds[r]) = \"stopped\"");
  }

  /// Allows rank `r` to export to rank `p`. In Ceph the monitor learns these export targets from
  /// the periodic reports in which `r` names the ranks that it sends load to. TLA+:
  /// `PublishTarget`.
  private Publication publishTarget(Rank r, Rank p) {
    if (r.equals(p)) {
      return new Publication.Disabled("r # p");
    }
    if (map.targetsOf(r).contains(p)) {
      return new Publication.Disabled("p \\notin monitor.map.targets[r]");
    }
    return map.isActiveOrStopping(r)
        ? publish(map.withTarget(r, p))
        : new Publication.Disabled("monitor.map.state[r] \\in Serving");
  }

  /// Removes rank `p` from the export targets of rank `r`. In Ceph a target lapses when `r` has
  /// sent it no load for a while, and a daemon that takes over `r` has none. TLA+: `DropTarget`.
  /// Ceph: `MDSRank::update_targets`.
  private Publication dropTarget(Rank r, Rank p) {
    return map.targetsOf(r).contains(p)
        ? publish(map.withoutTarget(r, p))
        : new Publication.Disabled("p \\in monitor.map.targets[r]");
  }

  /// Publishes the MDS map `changed` to every rank that is up in the current map. A rank therefore
  /// also receives the map that marks it as stopped. TLA+: `Publish`.
  private Publication publish(MdsMap changed) {
    return published(changed, map.up());
  }

  /// Publishes an MDS map that gives rank `r` a new incarnation. Every rank that is up in the new
  /// map is sent a copy.
  private Publication begin(Rank r, State state) {
    var changed = map.withInstance(r, state);
    return published(changed, changed.up());
  }

  /// Publishes a map with the next epoch. Forgets a rank's pending request for a new state if the
  /// rank's state has changed or the rank has failed. TLA+: `PublishTo`.
  private Publication published(MdsMap changed, TreeSet<Rank> readers) {
    return new Publication.Published(
        new Monitor(
            changed.nextEpoch(),
            asked.filterKeys(
                r -> changed.stateOf(r) == map.stateOf(r) && changed.stateOf(r) != State.FAILED)),
        readers);
  }
}
