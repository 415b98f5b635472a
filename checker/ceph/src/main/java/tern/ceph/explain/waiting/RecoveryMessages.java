package tern.ceph.explain.waiting;

import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;

/// Describes a rank's waits for the three kinds of recovery message: `MMDSResolve`,
/// `MMDSCacheRejoin` and `MMDSCacheRejoinAck`. Also describes the wait for the snapshot table, and
/// the waits of a rank that holds back its own resolves or rejoins.
record RecoveryMessages(ClusterView view) {
  /// Returns one [Wait] for each rank whose resolve message has not arrived.
  List<Wait> resolves(Activity activity) {
    var missing = view.mds(activity.at()).recovery().resolveGather();
    return waits(activity, Message.MMDSResolve.class, missing, this::resolveBlocker);
  }

  /// Returns one [Wait] for each rank whose rejoin message has not arrived.
  List<Wait> rejoins(Activity activity) {
    var m = view.mds(activity.at());
    var missing =
        m.state() == State.REJOIN
            ? m.recovery().rejoinGather().remove(m.rank())
            : m.recovery().recoverySet();
    return waits(activity, Message.MMDSCacheRejoin.class, missing, this::rejoinBlocker);
  }

  /// Returns one [Wait] for each rank that has yet to ack a rejoin message from the activity's
  /// rank.
  List<Wait> acks(Activity activity) {
    var missing = missingAcks(view.mds(activity.at()));
    return waits(activity, Message.MMDSCacheRejoinAck.class, missing, this::ackBlocker);
  }

  /// Returns the ranks whose rejoin ack `m` waits for. A serving rank waits for its own only while
  /// it journals the sessions of a rejoin.
  static TreeSet<Rank> missingAcks(Mds m) {
    var all = m.recovery().rejoinAckGather();
    boolean opensSessions = m.journal().exists(Entry.ERejoinSessions.class::isInstance);
    return opensSessions && !m.state().isRecovering() ? all : all.remove(m.rank());
  }

  private List<Wait> waits(
      Activity activity,
      Class<? extends Message> type,
      TreeSet<Rank> senders,
      BiFunction<Rank, Rank, Optional<Blocker>> blocker) {
    return senders
        .toJavaStream()
        .map(q ->
            new Wait(
                activity,
                "r%s's %s".formatted(q, type.getSimpleName()),
                () -> blocker.apply(activity.at(), q),
                () -> whyNeverSent(activity.at(), q, type)))
        .toList();
  }

  /// Finds what has to happen before rank `at` receives the resolve message of rank `q`.
  Optional<Blocker> resolveBlocker(Rank at, Rank q) {
    boolean deferred = view.runs(q) && defersResolves(view.mds(q));
    return messageBlocker(
        at,
        q,
        Message.MMDSResolve.class,
        () -> deferred ? deferredResolves(q).blocker() : recoveries().rankStillIn(State.REPLAY));
  }

  /// Finds what has to happen before rank `at` receives the rejoin message of rank `q`.
  private Optional<Blocker> rejoinBlocker(Rank at, Rank q) {
    return messageBlocker(
        at,
        q,
        Message.MMDSCacheRejoin.class,
        () ->
            view.mds(q).recovery().rejoinsPending()
                ? deferredRejoins(q).blocker()
                : recoveries().rankStillIn(State.REPLAY, State.RESOLVE));
  }

  /// Finds what has to happen before rank `at` receives the rejoin ack of rank `q`. A surviving
  /// rank acks a rejoin message on receipt, and a recovering rank acks when it has received all
  /// rejoin messages.
  private Optional<Blocker> ackBlocker(Rank at, Rank q) {
    var m = view.mds(q);
    boolean gathers = m.state().isRecovering() && !m.recovery().rejoinAckSent().contains(at);
    return messageBlocker(
        at,
        q,
        Message.MMDSCacheRejoinAck.class,
        () ->
            view.inFlight(at, q, Message.MMDSCacheRejoin.class::isInstance)
                .or(() -> view.journalWrite(q, Entry.ERejoinSessions.class::isInstance))
                .or(() ->
                    gathers ? Blocker.behind(recoveries().beforeRejoinAcks(q)) : Optional.empty()));
  }

  /// Finds what has to happen before rank `at` receives a message of the given type from rank `q`.
  ///
  /// @param beforeSending finds the work that has to finish before `q` sends the message
  private Optional<Blocker> messageBlocker(
      Rank at, Rank q, Class<? extends Message> type, Supplier<Optional<Blocker>> beforeSending) {
    if (view.mds(at).map().stateOf(q) == State.STOPPED) {
      return Optional.empty();
    }
    return view.inFlight(q, at, type::isInstance)
        .or(beforeSending)
        .or(() -> view.nextMap(q, "r%s has not received map %s".formatted(q, view.map().epoch())))
        .or(() -> recoveries().newsOfFailure(at, q));
  }

  private RecoveryWaits recoveries() {
    return new RecoveryWaits(view);
  }

  /// Explains why rank `q` never sends rank `at` a message of the given type.
  String whyNeverSent(Rank at, Rank q, Class<? extends Message> type) {
    var fate = view.history().fate(q, at, type::isInstance);
    return switch (view.publishedState(q)) {
      case STOPPED ->
          "r%s has stopped and sends no more messages".formatted(q)
              + fate.map(it -> "; " + it).orElse("");
      case FAILED -> "r%s has failed".formatted(q);
      case STARTING, REPLAY, RESOLVE, RECONNECT, REJOIN, ACTIVE, STOPPING ->
          fate.map(it -> it + ", and is never sent again")
              .orElse("r%s does not know that it must send this message".formatted(q));
    };
  }

  /// Whether a rank holds back its resolve messages.
  static boolean defersResolves(Mds m) {
    return m.recovery().resolvesPending() || m.recovery().snapTable().resolves();
  }

  /// Returns a rank's wait for the snapshot table from rank 0.
  Wait snapTable(Activity activity) {
    var r = activity.at();
    return new Wait(
        activity,
        "the snapshot table from r0",
        () ->
            view.inFlight(Rank.ROOT, r, Message.MMDSTableQueryReply.class::isInstance)
                .or(() -> view.inFlight(r, Rank.ROOT, Message.MMDSTableQuery.class::isInstance))
                .or(() -> view.nextMap(r))
                .or(() -> recoveries().newsOfFailure(r, Rank.ROOT))
                .or(() -> recoveries().rankStillIn(State.REPLAY)),
        "r0 does not recover");
  }

  /// Returns the [PendingActivity] in which rank `q` waits for the snapshot table, or for its
  /// migrations to end, before it sends its resolve messages.
  PendingActivity deferredResolves(Rank q) {
    var m = view.mds(q);
    var activity = Activity.of(Activity.Kind.RESOLVES, m);
    if (m.recovery().snapTable().resolves()) {
      return new PendingActivity(activity, List.of(snapTable(activity)));
    }
    var migrations =
        PendingActivities.migrations(view, q).stream()
            .map(it -> Wait.forEnd(activity, it.activity().title(), it));
    var waits =
        Stream.concat(migrations, new ClientAcks(view, q).notices(activity).stream()).toList();
    return waits.isEmpty()
        ? PendingActivity.of(
            activity,
            "the end of its last migration",
            Optional::empty,
            "the last migration has ended without sending the deferred resolves")
        : new PendingActivity(activity, waits);
  }

  /// Returns the [PendingActivity] in which rank `q` waits to send its rejoin messages. All resolve
  /// messages must arrive first, and all lookups by inode number must finish.
  PendingActivity deferredRejoins(Rank q) {
    var activity = Activity.of(Activity.Kind.REJOINS, view.mds(q));
    var waits = new ArrayList<>(resolves(activity));
    waits.addAll(recoveries().lookups(activity));
    return new PendingActivity(activity, waits);
  }

  /// Returns the [PendingActivity] in which surviving rank `r` waits for the acks of its rejoin
  /// messages.
  PendingActivity unacked(Rank r) {
    var activity = Activity.of(Activity.Kind.UNANSWERED, view.mds(r));
    return new PendingActivity(activity, acks(activity));
  }
}
