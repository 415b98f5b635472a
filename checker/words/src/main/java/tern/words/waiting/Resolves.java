package tern.words.waiting;

import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;

/// The waits for the three messages that ranks exchange during a recovery: resolves, rejoins and
/// the acks of rejoins.
record Resolves(World world) {
  /// Returns one wait for each rank whose resolve has not arrived.
  List<Wait> resolves(Topic topic) {
    var missing = world.mds(topic.at()).recovery().resolveGather();
    return waits(topic, Message.MMDSResolve.class, missing, this::resolve);
  }

  /// Returns one wait for each rank whose rejoin has not arrived.
  List<Wait> rejoins(Topic topic) {
    var m = world.mds(topic.at());
    var missing =
        m.state() == State.REJOIN
            ? m.recovery().rejoinGather().remove(m.rank())
            : m.recovery().recoverySet();
    return waits(topic, Message.MMDSCacheRejoin.class, missing, this::rejoin);
  }

  /// Returns one wait for each rank that has not acked the rejoin of the topic's rank.
  List<Wait> acks(Topic topic) {
    var m = world.mds(topic.at());
    var all = m.recovery().rejoinAckGather();
    var missing = m.state().isRecovering() ? all.remove(m.rank()) : all;
    return waits(topic, Message.MMDSCacheRejoinAck.class, missing, this::ack);
  }

  private List<Wait> waits(
      Topic topic,
      Class<? extends Message> type,
      TreeSet<Rank> senders,
      BiFunction<Rank, Rank, Optional<Blocker>> blocker) {
    return senders
        .toJavaStream()
        .map(q ->
            new Wait(
                topic,
                "r%s's %s".formatted(q, type.getSimpleName()),
                () -> blocker.apply(topic.at(), q),
                () -> silence(topic.at(), q, type)))
        .toList();
  }

  /// Returns the blocker of the resolve that rank `at` expects from rank `q`.
  Optional<Blocker> resolve(Rank at, Rank q) {
    boolean deferred = world.runs(q) && world.mds(q).recovery().resolvesPending();
    return message(
        at,
        q,
        Message.MMDSResolve.class,
        () -> deferred ? deferredResolves(q).blocker() : recoveries().late(State.REPLAY));
  }

  private Optional<Blocker> rejoin(Rank at, Rank q) {
    return message(
        at,
        q,
        Message.MMDSCacheRejoin.class,
        () ->
            world.mds(q).recovery().rejoinsPending()
                ? deferredRejoins(q).blocker()
                : recoveries().late(State.REPLAY, State.RESOLVE));
  }

  /// Returns the blocker of an ack. A surviving rank acks a rejoin on receipt, and a recovering
  /// rank acks when it has gathered all rejoins.
  private Optional<Blocker> ack(Rank at, Rank q) {
    var m = world.mds(q);
    boolean gathers = m.state().isRecovering() && !m.recovery().rejoinAckSent().contains(at);
    return message(
        at,
        q,
        Message.MMDSCacheRejoinAck.class,
        () ->
            world
                .inFlight(at, q, Message.MMDSCacheRejoin.class::isInstance)
                .or(() -> world.journal(q, Entry.ERejoinSessions.class::isInstance))
                .or(() -> gathers ? Blocker.behind(recoveries().gathering(q)) : Optional.empty()));
  }

  /// Returns the blocker of a message that rank `at` expects from rank `q`.
  ///
  /// @param sender finds the work that has to finish before `q` sends the message
  private Optional<Blocker> message(
      Rank at, Rank q, Class<? extends Message> type, Supplier<Optional<Blocker>> sender) {
    if (world.mds(at).map().stateOf(q) == State.STOPPED) {
      return Optional.empty();
    }
    return world
        .inFlight(q, at, type::isInstance)
        .or(sender)
        .or(() -> world.nextMap(q, "r%s has not received map %d".formatted(q, world.map().epoch())))
        .or(() -> recoveries().loss(at, q));
  }

  private Recoveries recoveries() {
    return new Recoveries(world);
  }

  /// Explains why rank `q` never sends rank `at` a message of the given type.
  String silence(Rank at, Rank q, Class<? extends Message> type) {
    var fate = world.history().fate(q, at, type::isInstance);
    return switch (world.standing(q)) {
      case STOPPED ->
          "r%s has stopped and sends no more messages".formatted(q)
              + fate.map(it -> "; " + it).orElse("");
      case FAILED -> "r%s has failed".formatted(q);
      case STARTING, REPLAY, RESOLVE, RECONNECT, REJOIN, ACTIVE, STOPPING ->
          fate.map(it -> it + ", and is never sent again")
              .orElse("r%s does not know that it must send this message".formatted(q));
    };
  }

  /// Returns the task of a rank that defers its resolves until its migrations have ended.
  Task deferredResolves(Rank q) {
    var m = world.mds(q);
    var topic = Topic.of(Topic.Kind.RESOLVES, m, "");
    var waits =
        Waiting.migrations(world, q).stream()
            .map(it -> Wait.forEnd(topic, it.topic().title(), it))
            .toList();
    return waits.isEmpty()
        ? Task.of(
            topic,
            "the end of its last migration",
            Optional::empty,
            "the last migration has ended without sending the deferred resolves")
        : new Task(topic, waits);
  }

  /// Returns the task of a rank that defers its rejoins until all resolves have arrived and all
  /// lookups by inode number have finished.
  Task deferredRejoins(Rank q) {
    var topic = Topic.of(Topic.Kind.REJOINS, world.mds(q), "");
    var waits = new ArrayList<>(resolves(topic));
    waits.addAll(recoveries().lookups(topic));
    return new Task(topic, waits);
  }

  /// Returns the task of a surviving rank whose rejoins have not all been acked.
  Task unacked(Rank r) {
    var topic = Topic.of(Topic.Kind.UNANSWERED, world.mds(r), "");
    return new Task(topic, acks(topic));
  }
}
