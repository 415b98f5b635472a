package tern.kernel;

import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.kernel.session.Sessions;

/// An attempt to perform one event at one rank. It checks the event's guards, and runs the event's
/// handler if they all hold.
///
/// If the rank's queue holds continuations after a message has been handled, the rank runs them all
/// before it does anything else. Likewise, once the rank has run one continuation, it runs the rest
/// of the queue first. TLA+: module `Network`. Ceph: `MDSRank::ms_dispatch`,
/// `MDSRank::ProgressThread`.
///
/// @param rules the model's constants
/// @param mds the rank's state
/// @param failed the first guard that did not hold, or null
public record Turn(Rules rules, Mds mds, @Nullable String failed) {
  /// A handler for one type of message from another rank.
  @FunctionalInterface
  public interface Handler<M extends Message> {
    /// Handles a message from rank `from` as part of the step `t`, and returns the updated step.
    Step handle(Step t, Rank from, M message);
  }

  /// Returns a [Turn] that has no guards yet. A turn sees only one rank, so the caller must check
  /// that no other rank has failed an assertion (the spec's guard `Alive`).
  public static Turn of(Rules rules, Mds m) {
    return new Turn(rules, m, /* failed= */ null);
  }

  /// Adds a guard, which is evaluated only if the earlier ones held. `conjunct` is its text in the
  /// spec.
  public Turn when(String conjunct, Predicate<Mds> holds) {
    return failed != null || holds.test(mds) ? this : new Turn(rules, mds, conjunct);
  }

  /// Adds guards that require the rank to be running: it has not failed an assertion, crashed or
  /// stopped. TLA+: `Runs`.
  public Turn runs() {
    return when("Alive", m -> m.assertion() == null)
        .when("~mds[r].halted", m -> !m.halted())
        .when("State(mds[r]) # \"stopped\"", m -> m.state() != MdsMap.State.STOPPED);
  }

  /// Adds the guards of [#runs], and the guard that no queued continuation has to run first. TLA+:
  /// `Idle`.
  public Turn idle() {
    return runs().when("~mds[r].draining", m -> !m.draining());
  }

  /// Adds the guards of [#idle], and the guard that the rank is active or stopping. TLA+:
  /// `ServesClients`.
  public Turn serving() {
    return idle().when("State(mds[r]) \\in Serving", m -> m.map().isActiveOrStopping(m.rank()));
  }

  /// Runs a step that consumes neither a message nor a continuation, if the rank is idle. TLA+:
  /// `Act`.
  public Transition act(UnaryOperator<Step> effect) {
    return idle().apply(effect);
  }

  /// Handles the first message in a channel, if it has the given type and the rank may receive it.
  /// TLA+: `Offered`, `Receive`.
  public <M extends Message> Transition receive(
      Event.Delivery e, Input input, Class<M> type, Handler<M> handler) {
    var turn =
        idle()
            .when("net[p][r] # <<>>", _ -> input instanceof Input.Mail)
            .when("Head(net[p][r]).type = type", _ -> type.isInstance(message(input)))
            .when("IsUp(mds[r], p)", m -> m.map().isUp(e.p()))
            .when(
                "Head(net[p][r]).epoch <= mds[r].map.epoch",
                m -> message(input).epoch() <= m.map().epoch())
            .when(
                "Head(net[p][r]).sender = mds[r].map.incarnation[p]",
                m -> message(input).sender() == m.map().incarnationOf(e.p()))
            .when(
                "Head(net[p][r]).receiver = mds[r].incarnation",
                m -> message(input).receiver() == m.incarnation());
    return turn.apply(t ->
        handler
            .handle(t, e.p(), type.cast(message(input)))
            .with(m -> m.withDraining(!m.contexts().isEmpty())));
  }

  /// A handler for one message from a client.
  @FunctionalInterface
  public interface Ear {
    /// Handles a message from client `from` as part of the step `t`, and returns the updated step.
    Step hear(Step t, Client from, Call.FromClient call);
  }

  /// Handles the first message from a client, if the rank's state allows it. TLA+: `ReceiveCall`.
  public Transition hear(Event.Hearing e, Input input, Ear ear) {
    return idle()
        .when("State(mds[r]) \\in states", m -> mayReceive(e, m))
        .when(
            "Head(calls[c][r].up).type \\in types",
            _ -> input instanceof Input.Said(var call) && isFor(e, call))
        .apply(t ->
            ear.hear(t, e.c(), (Call.FromClient) ((Input.Said) input).call())
                .with(m -> m.withDraining(!m.contexts().isEmpty())));
  }

  private static boolean isFor(Event.Hearing e, Call call) {
    return switch (call) {
      case Call.RequestOpen _, Call.RequestClose _, Call.FlushMsgAck _ ->
          e instanceof Event.HandleClientSession;
      case Call.Accept _ -> e instanceof Event.HandleAccept;
      case Call.CapRelease _ ->
          e instanceof Event.HandleCapRelease || e instanceof Event.DelayCapRelease;
      case Call.ClientReconnect _ -> e instanceof Event.HandleClientReconnect;
      case Call.Silence _ -> e instanceof Event.ReconnectTick;
      case Call.OfSession _, Call.OfCap _, Call.Reconnect _ -> false;
    };
  }

  /// Whether the rank's state allows it to handle this event. A recovering rank handles reconnects
  /// and their time-outs, but as a rule nothing else.
  private static boolean mayReceive(Event.Hearing e, Mds m) {
    return switch (e) {
      case Event.HandleClientSession _,
          Event.HandleAccept _,
          Event.HandleCapRelease _,
          Event.DelayCapRelease _ ->
          Sessions.handlesSession(m, e.c());
      case Event.HandleClientReconnect _, Event.ReconnectTick _ ->
          m.state() == MdsMap.State.RECONNECT
              || m.state() == MdsMap.State.REJOIN
              || m.map().isActiveOrStopping(m.rank());
    };
  }

  /// Runs the first continuation in the rank's queue, if it has the given type. TLA+: `RunContext`.
  public <C extends Context> Transition runContext(
      Class<C> kind, BiFunction<Step, C, Step> handler) {
    var turn =
        runs()
            .when("mds[r].contexts # <<>>", m -> !m.contexts().isEmpty())
            .when("Head(mds[r].contexts).kind = kind", m -> kind.isInstance(m.contexts().head()));
    return turn.apply(t ->
        handler
            .apply(
                t.with(m -> m.withContexts(m.contexts().tail())),
                kind.cast(t.mds().contexts().head()))
            .with(m -> m.withDraining(!m.contexts().isEmpty())));
  }

  /// Completes a journal entry of the given type that is due ([Entry#due]), and runs `handler` as
  /// its callback. TLA+: `Complete`.
  public <E extends Entry> Transition complete(Class<E> kind, BiFunction<Step, E, Step> handler) {
    return complete(kind::isInstance, (t, entry) -> handler.apply(t, kind.cast(entry)));
  }

  /// Completes a journal entry that is due and satisfies the predicate `kind`, and runs `handler`
  /// as its callback.
  public Transition complete(Predicate<Entry> kind, BiFunction<Step, Entry, Step> handler) {
    var due = Entry.due(mds.journal()).find(kind);
    return when("mds[r].journal # <<>>", m -> !m.journal().isEmpty())
        .when("journal[i].kind \\in kinds", _ -> due.isDefined())
        .act(t ->
            handler.apply(t.with(m -> m.withJournal(m.journal().remove(due.get()))), due.get()));
  }

  /// Drops the first message from rank `p`, if it is stale. TLA+: `DropStale`. Ceph:
  /// `MDSRank::is_stale_message`.
  public Transition dropStale(Rank p, Input input) {
    return when("Alive", m -> m.assertion() == null)
        .when("net[p][r] # <<>>", _ -> input instanceof Input.Mail)
        .when("Stale(r, p)", m -> isStale(m, p, message(input)))
        .apply(t -> t);
  }

  /// Whether a message from rank `p` is stale. It is stale if it is addressed to an earlier
  /// incarnation, if this rank's MDS map shows its sender as down or replaced, or if this rank has
  /// stopped. A message that is too new stays in the channel instead: it is addressed to the next
  /// incarnation, or comes from an incarnation that the map does not list yet. TLA+: `Stale`.
  private static boolean isStale(Mds m, Rank p, Message head) {
    if (m.halted() || head.receiver() > m.incarnation()) {
      return false;
    }
    return m.state() == MdsMap.State.STOPPED
        || (!m.draining()
            && (head.receiver() < m.incarnation() || isGone(m.map(), p, head.sender())));
  }

  private static boolean isGone(MdsMap map, Rank p, int instance) {
    return instance < map.incarnationOf(p) || (instance == map.incarnationOf(p) && !map.isUp(p));
  }

  /// Runs a step if the guards added so far hold, without requiring the rank to be idle. TLA+:
  /// `Apply`.
  public Transition apply(UnaryOperator<Step> effect) {
    if (failed != null) {
      return new Transition.Disabled(failed);
    }
    var t = effect.apply(Step.begin(rules, mds));
    if (t.died() != null) {
      return new Transition.Died(t.died());
    }
    return t.killed()
        ? new Transition.Taken(
            t.mds().blank(rules.firstMap()),
            t.effects().append(new Effect.LoseMail(t.mds().sessionMap().issued())))
        : new Transition.Taken(t.mds(), t.effects());
  }

  private static Message message(Input input) {
    return switch (input) {
      case Input.Mail(var message) -> message;
      case Input.Nothing _,
          Input.Published _,
          Input.Said _,
          Input.Lease _,
          Input.Unaware _,
          Input.Blacklisted _,
          Input.Standing _ ->
          throw new IllegalStateException("no message in " + input);
    };
  }
}
