package tern.kernel;

import static lombok.AccessLevel.PRIVATE;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import lombok.With;

/// An MDS map: the monitor's published view of all ranks.
///
/// TLA+: `monitor.map`, `mds[r].map`. Ceph: `MDSMap`.
///
/// @param epoch the version number of this map
/// @param state the state of each rank
/// @param incarnation the current incarnation of each rank
/// @param targets the ranks to which each rank may export
@With(PRIVATE)
public record MdsMap(
    int epoch,
    TreeMap<Rank, State> state,
    TreeMap<Rank, Integer> incarnation,
    TreeMap<Rank, TreeSet<Rank>> targets) {
  /// The state of a rank. The constants are in the order in which a starting or recovering rank
  /// passes through them, and `toString` returns the spec's name. Ceph: `MDSMap::DaemonState`.
  public enum State {
    /// The rank had stopped and is starting again; it does not serve clients yet. Ceph:
    /// `STATE_STARTING`.
    STARTING,
    /// The rank replays the journal of its previous incarnation. Ceph: `STATE_REPLAY`.
    REPLAY,
    /// The recovering rank and the other ranks determine which of them is the authority of each
    /// subtree. Ceph: `STATE_RESOLVE`.
    RESOLVE,
    /// The rank waits for its clients to reconnect. Ceph: `STATE_RECONNECT`.
    RECONNECT,
    /// The rank exchanges lists of replicas with the others. Ceph: `STATE_REJOIN`.
    REJOIN,
    /// The rank serves clients. Ceph: `STATE_ACTIVE`.
    ACTIVE,
    /// The rank exports its subtrees in order to stop. Ceph: `STATE_STOPPING`.
    STOPPING,
    /// The rank has left the cluster in an orderly way. Ceph: `STATE_STOPPED`.
    STOPPED,
    /// The rank is down, and no standby daemon has taken it over. Ceph: `MDSMap::is_failed`.
    FAILED;

    /// Whether this is one of the states of recovery, from `REPLAY` to `REJOIN`. TLA+:
    /// `Recovering`.
    public boolean isRecovering() {
      return switch (this) {
        case REPLAY, RESOLVE, RECONNECT, REJOIN -> true;
        case STARTING, ACTIVE, STOPPING, STOPPED, FAILED -> false;
      };
    }

    /// Whether this state is `other` or a later one. The result is meaningful only for a rank that
    /// is up.
    public boolean isAtLeast(State other) {
      return compareTo(other) >= 0;
    }

    @Override
    public String toString() {
      return switch (this) {
        case STARTING -> "starting";
        case REPLAY -> "replay";
        case RESOLVE -> "resolve";
        case RECONNECT -> "reconnect";
        case REJOIN -> "rejoin";
        case ACTIVE -> "active";
        case STOPPING -> "stopping";
        case STOPPED -> "stopped";
        case FAILED -> "failed";
      };
    }
  }

  /// Returns the state of a rank in this map.
  public State stateOf(Rank r) {
    return state.get(r).get();
  }

  /// Returns the incarnation of a rank in this map.
  public int incarnationOf(Rank r) {
    return incarnation.get(r).get();
  }

  /// Whether a rank is up, so that messages can be sent to it. False for [Rank#NONE] and
  /// [Rank#UNKNOWN]. TLA+: `IsUp`. Ceph: `MDSRank::send_message_mds`.
  public boolean isUp(Rank r) {
    return r.isSomebody() && isUp(stateOf(r));
  }

  /// Whether rank `r` is starting or replaying its journal. Ceph: `MDSMap::is_bootstrapping`.
  public boolean isBootstrapping(Rank r) {
    return stateOf(r) == State.STARTING || stateOf(r) == State.REPLAY;
  }

  private static boolean isUp(State state) {
    return switch (state) {
      case STARTING, REPLAY, RESOLVE, RECONNECT, REJOIN, ACTIVE, STOPPING -> true;
      case STOPPED, FAILED -> false;
    };
  }

  /// Returns the ranks that are up.
  public TreeSet<Rank> up() {
    return TreeSet.ofAll(state.keySet().filter(this::isUp));
  }

  /// Returns the ranks that have stopped or failed.
  public TreeSet<Rank> down() {
    return state.foldLeft(
        TreeSet.empty(), (down, rank) -> isUp(rank._2) ? down : down.add(rank._1));
  }

  /// Whether some rank has failed or is recovering. TLA+: `Degraded`. Ceph: `MDSMap::is_degraded`.
  public boolean isDegraded() {
    return state.exists(rank -> rank._2 == State.FAILED || rank._2.isRecovering());
  }

  /// Whether the resolve phase of a recovery can proceed: some rank is in `RESOLVE`, and none is
  /// failed or still in `REPLAY`. TLA+: `Resolving`. Ceph: `MDSMap::is_resolving`.
  public boolean isResolving() {
    return has(State.RESOLVE) && !has(State.FAILED) && !has(State.REPLAY);
  }

  /// Whether the rejoin phase of a recovery can proceed: some rank is in `REJOIN`, and none is
  /// failed or in an earlier state of recovery. TLA+: `Rejoining`. Ceph: `MDSMap::is_rejoining`.
  public boolean isRejoining() {
    return has(State.REJOIN)
        && !has(State.FAILED)
        && !has(State.REPLAY)
        && !has(State.RESOLVE)
        && !has(State.RECONNECT);
  }

  private boolean has(State one) {
    return state.valuesIterator().contains(one);
  }

  /// Whether a rank is active or stopping, the states in which it takes part in migrations. Ceph:
  /// `MDSMap::is_clientreplay_or_active_or_stopping`.
  public boolean isActiveOrStopping(Rank r) {
    return stateOf(r) == State.ACTIVE || stateOf(r) == State.STOPPING;
  }

  /// Whether migration messages should be sent to rank `r`. This is true if `r` is active or
  /// stopping, or if no rank has failed or is recovering. A recovering rank instead learns the
  /// outcome of a migration in the resolve phase. TLA+: `Serves`. Ceph:
  /// `MDSRank::is_cluster_degraded`.
  public boolean serves(Rank r) {
    return isActiveOrStopping(r) || !isDegraded();
  }

  /// Returns the ranks to which `r` may export.
  public TreeSet<Rank> targetsOf(Rank r) {
    return targets.get(r).get();
  }

  /// Returns a copy with the next epoch.
  public MdsMap nextEpoch() {
    return withEpoch(epoch + 1);
  }

  /// Returns a copy in which a rank is in another state.
  public MdsMap withState(Rank r, State next) {
    return withState(state.put(r, next));
  }

  /// Returns a copy in which a rank has a new incarnation, in the given state.
  public MdsMap withInstance(Rank r, State next) {
    return withState(r, next).withIncarnation(incarnation.put(r, incarnationOf(r) + 1));
  }

  /// Returns a copy in which `r` may also export to `target`.
  public MdsMap withTarget(Rank r, Rank target) {
    return withTargets(targets.put(r, targetsOf(r).add(target)));
  }

  /// Returns a copy in which `r` may not export to `target`.
  public MdsMap withoutTarget(Rank r, Rank target) {
    return withTargets(targets.put(r, targetsOf(r).remove(target)));
  }
}
