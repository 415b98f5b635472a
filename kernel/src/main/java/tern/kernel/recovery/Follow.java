package tern.kernel.recovery;

import io.vavr.collection.TreeSet;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Waiter.On;
import tern.kernel.cache.Discovers;
import tern.kernel.pinning.RemotePinning;
import tern.kernel.session.Reconnecting;
import tern.kernel.session.RejoinedCaps;

/// Advances a recovery, this rank's or another's, when a new MDS map arrives.
public final class Follow {
  private Follow() {}

  /// Reacts to a new MDS map. It first enters this rank's new state. It then sends resolve and
  /// rejoin messages once all recovering ranks are ready for them, repeats requests to ranks that
  /// can answer again, and retries work that waited for a rank to become active. TLA+:
  /// `EnterState`, `JoinResolve`, `JoinRejoin`, `SeeRecovered`, `SeeActive`. Ceph:
  /// `MDSRankDispatcher::handle_mds_map`.
  ///
  /// @param before the rank's previous MDS map
  /// @param restarted whether some other rank has a new incarnation that must recover
  public static Step followRecovery(Step t, MdsMap before, boolean restarted) {
    boolean changed = t.mds().state() != before.stateOf(t.mds().rank());
    var gone = gone(t);
    boolean resolves = changed && t.mds().state() == State.RESOLVE;
    var waited = resolves ? renewRecoverySet(t) : t.mds().recovery();
    var awaited = resolves ? waited.recoverySet() : waited.resolveGather();
    boolean mayFinish =
        !awaited.retainAll(gone).isEmpty()
            || (resolves && t.rules().repairs(Repair.FinishEmptyResolve));
    var rejoin = waited.rejoinGather().addAll(waited.rejoinAckGather());
    boolean fewerRejoin = !rejoin.retainAll(gone).isEmpty();
    var forgotten = recall(t.with(m -> m.withRecovery(waited.without(gone))));
    return (changed ? enter(forgotten, before) : forgotten)
        .then(x -> resolve(x, before, restarted))
        .then(TableQueries::resendTableQuery)
        .then(x -> mayFinish ? Disambiguate.maybeResolveFinish(x) : x)
        .then(x -> rejoin(x, before, fewerRejoin))
        .then(x -> Discovers.kickDiscovers(x, answerAgain(x.mds(), before)))
        .then(x -> seePeers(x, before))
        .then(x -> retry(x, before))
        .then(x -> Rejoins.openRoot(x, before));
  }

  /// Returns the recovery state of a rank that enters `RESOLVE`. Reef computes the recovery set
  /// now; Nautilus keeps the set from its replay. TLA+: `RenewRecoverySet`. Ceph:
  /// `MDSRank::resolve_start`.
  private static Recovery renewRecoverySet(Step t) {
    var m = t.mds();
    return t.rules().reef()
        ? m.recovery().withRecoverySet(Boot.others(m.map(), m.rank()))
        : m.recovery();
  }

  /// Returns the stopped ranks that the recovery should stop waiting for. The set is empty without
  /// the repair `ForgetStopped`, since Ceph Nautilus keeps waiting for them. TLA+: `Gone`.
  private static TreeSet<Rank> gone(Step t) {
    var map = t.mds().map();
    return forgets(t)
        ? TreeSet.ofAll(map.state().filterValues(s -> s == State.STOPPED).keySet())
        : TreeSet.empty();
  }

  /// Adds all failed and recovering ranks to the set of ranks that this recovering rank waits for,
  /// if the repair `ForgetStopped` is enabled. That set omits ranks that were stopped or starting,
  /// so such a rank must be added if it later fails. TLA+: `Recall`.
  private static Step recall(Step t) {
    var m = t.mds();
    if (!forgets(t) || !m.state().isRecovering()) {
      return t;
    }
    var back = m.map().state().filterValues(s -> s == State.FAILED || s.isRecovering()).keySet();
    var all = m.recovery().recoverySet().addAll(back.remove(m.rank()));
    return t.with(x -> x.withRecovery(x.recovery().withRecoverySet(all)));
  }

  private static boolean forgets(Step t) {
    return t.rules().repairs(Repair.ForgetStopped);
  }

  /// Starts the work of the state that this rank has just entered: `RESOLVE`, `RECONNECT`, `REJOIN`
  /// or `ACTIVE`. Ceph: `MDSRank::resolve_start`, `rejoin_start`, `active_start`.
  private static Step enter(Step t, MdsMap before) {
    var recovery = t.mds().recovery();
    return switch (t.mds().state()) {
      case RESOLVE ->
          t.with(m -> m.withRecovery(recovery.withResolveGather(recovery.recoverySet())));
      case REJOIN ->
          t.with(m ->
                  m.withRecovery(
                      recovery
                          .withRejoinGather(recovery.recoverySet())
                          .withRejoinAckGather(TreeSet.empty())))
              .then(Opening::openMissingInos);
      case RECONNECT -> enterReconnect(t);
      case ACTIVE -> activeStart(t);
      case STOPPING -> before.stateOf(t.mds().rank()) == State.ACTIVE ? t : activeStart(t);
      case STARTING, REPLAY, STOPPED, FAILED -> t;
    };
  }

  private static Step activeStart(Step t) {
    return RejoinedCaps.forgetRejoin(Rejoins.answerOwed(t)).wakeAll(On.Active);
  }

  /// Enters `RECONNECT`, which a rank without sessions leaves as soon as it has the snapshot table.
  /// TLA+: `EnterReconnect`. Ceph: `MDSRank::reconnect_start`.
  private static Step enterReconnect(Step t) {
    return t.with(m -> m.withRecovery(m.recovery().withResolveDone(false)))
        .then(Reconnecting::reconnectClients)
        .then(TableQueries::maybeReconnectDone);
  }

  private static Step resolve(Step t, MdsMap before, boolean restarted) {
    var map = t.mds().map();
    boolean begins = map.isResolving() && (!before.isResolving() || restarted);
    var others = Boot.others(map, t.mds().rank());
    return begins
        ? TableQueries.sendResolves(
            t.with(m -> m.withRecovery(m.recovery().withRecoverySet(others))))
        : t;
  }

  private static Step rejoin(Step t, MdsMap before, boolean fewer) {
    boolean begins = t.mds().map().isRejoining() && !before.isRejoining();
    if (begins && t.mds().state().isAtLeast(State.REJOIN)) {
      return Rejoins.rejoinSendRejoins(t);
    }
    var recovery = t.mds().recovery();
    boolean waits = recovery.rejoinsPending() || !recovery.rejoinGather().isEmpty();
    return fewer && t.mds().state() == State.REJOIN && !waits ? Rejoins.rejoinGatherFinish(t) : t;
  }

  /// Continues the look-ups by inode number when another rank becomes able to answer, or is dropped
  /// from the recovery. TLA+: `SeePeers`.
  private static Step seePeers(Step t, MdsMap before) {
    if (before.stateOf(t.mds().rank()) != State.REJOIN) {
      return t;
    }
    return gone(t).addAll(answerAgain(t.mds(), before)).foldLeft(t, Opening::kickOpenInoPeers);
  }

  private static Step retry(Step t, MdsMap before) {
    var now = t.mds().map();
    var back =
        now.up()
            .filter(q ->
                now.isActiveOrStopping(q)
                    && (!before.isActiveOrStopping(q)
                        || before.incarnationOf(q) != now.incarnationOf(q)));
    var stopped = now.state().filterValues(s -> s == State.STOPPED).keySet();
    var ranks = t.rules().repairs(Repair.ForgetDeparted) ? back.addAll(stopped) : back;
    return now.isActiveOrStopping(t.mds().rank()) ? RemotePinning.retryAborted(t, ranks) : t;
  }

  /// Returns the other ranks that can answer requests, and that could not in the previous map or
  /// have restarted since. TLA+: `AnswerAgain`.
  private static TreeSet<Rank> answerAgain(Mds m, MdsMap before) {
    var now = m.map();
    return now.up()
        .remove(m.rank())
        .filter(q ->
            Opening.canAnswer(now, q)
                && (!Opening.canAnswer(before, q)
                    || before.incarnationOf(q) != now.incarnationOf(q)));
  }
}
