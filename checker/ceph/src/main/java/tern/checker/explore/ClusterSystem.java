package tern.checker.explore;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.Internal;
import tern.engine.system.FairMoves;
import tern.engine.system.Trusted;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Kernel;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.client.Clients;
import tern.kernel.client.Reaction;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Monitor;
import tern.kernel.invariant.QuietInvariants;
import tern.kernel.invariant.RestInvariants;
import tern.kernel.session.Call;

/// Presents a [Model] of Ceph's migration protocol as a [NodeSystem], so that the engine can
/// explore or fuzz it.
///
/// The nodes are the ranks, the monitor and the clients, in that order. There is a channel from
/// each rank to every other rank, from the monitor to each rank, and in both directions between
/// each rank and each client. The model's bounds are the budget for optional moves.
/// [ClusterQuestions] supplies the properties to check.
public final class ClusterSystem implements NodeSystem<Cluster, Member, Input, Event>, Trusted {
  private final Model model;
  private final List<Rank> ranks;
  private final List<Link> links = new ArrayList<>();
  private final ClientLinks clientLinks;
  private final Cluster initial;
  private final ClusterAssembler assembler;

  /// The model's bounds. This system generates only the kinds of optional event, such as exports or
  /// failures, whose bound is not zero.
  private final Budget bounds;

  public ClusterSystem(Model model) {
    this.bounds = model.bounds();
    this.model = model;
    this.ranks = model.shape().allRanks().toJavaList();
    this.initial = Cluster.initial(model);
    for (int to = 0; to < ranks.size(); to++) {
      for (int from = 0; from < ranks.size(); from++) {
        if (from != to) {
          links.add(new Link(from, to));
        }
      }
      links.add(new Link(monitorNode(), to, /* skips= */ true));
    }
    this.clientLinks =
        new ClientLinks(
            ranks,
            initial.clients().keySet().toJavaList(),
            links.size(),
            /* watching= */ bounds.stops() > 0);
    links.addAll(clientLinks.links());
    this.assembler = new ClusterAssembler(initial, ranks, links, clientLinks);
  }

  /// Returns the monitor's node index.
  private int monitorNode() {
    return ranks.size();
  }

  private boolean isClient(int node) {
    return node > monitorNode();
  }

  @Internal
  @Override
  public List<Member> nodes() {
    var nodes = new ArrayList<Member>();
    initial.mds().valuesIterator().forEach(m -> nodes.add(Member.AtRank.up(m, initial.clients())));
    nodes.add(
        new Member.AtMonitor(
            initial.monitor(), initial.instances(), /* behind= */ TreeSet.empty()));
    initial.clients().forEach((c, k) -> nodes.add(Member.AtClient.quiet(c, k)));
    return nodes;
  }

  /// Returns a node's name as the commands print it: `r0`, `monitor` or `c1`.
  @Internal
  @Override
  public String name(int node) {
    if (isClient(node)) {
      return clientLinks.client(node).toString();
    }
    return node == monitorNode() ? "monitor" : "r" + ranks.get(node);
  }

  @Internal
  @Override
  public List<Link> links() {
    return links;
  }

  /// Returns the initial budget: for each kind of optional event, how often it may occur.
  @Internal
  @Override
  public List<Integer> purse() {
    return Budgets.amounts(initial.budget());
  }

  @Internal
  @Override
  public List<Move<Member, Input, Event>> moves(int node, Member value) {
    return switch (value) {
      case Member.AtRank at ->
          protocolEvents(at)
              .appendAll(Enabled.environment(model.rules(), at.mds(), bounds))
              .flatMap(event -> rankMoves(at, event, inputOf(at, event)))
              .appendAll(haltMoves(at, bounds))
              .asJava();
      case Member.AtMonitor at ->
          Enabled.monitor(at.monitor(), at.instances(), bounds)
              .flatMap(event -> monitorMoves(at, event))
              .asJava();
      case Member.AtClient at -> ownMoves(at).asJava();
    };
  }

  @Internal
  @Override
  public FairMoves<Member, Input, Event> fairMoves() {
    return this::fairMovesOf;
  }

  private List<Move<Member, Input, Event>> fairMovesOf(int node, Member value) {
    var moves =
        value instanceof Member.AtRank at
            ? protocolEvents(at)
                .flatMap(event -> rankMoves(at, event, inputOf(at, event)))
                .appendAll(haltMoves(at, Budget.NONE))
                .asJava()
            : moves(node, value);
    return moves.stream().filter(Move::owed).toList();
  }

  private static Vector<Event.AtRank> protocolEvents(Member.AtRank at) {
    return Enabled.protocol(at.mds()).appendAll(Enabled.blacklistings(at.mds(), at.blacklisted()));
  }

  /// Returns the moves of a client that receive no message.
  private Vector<Move<Member, Input, Event>> ownMoves(Member.AtClient at) {
    return Enabled.wishes(model.rules(), at.client(), bounds)
        .appendAll(at.silent().toVector().map(r -> new Event.ClientHandleMdsMap(at.client(), r)))
        .flatMap(event -> clientMoves(at, event, /* call= */ null));
  }

  /// Returns what an event that receives no message needs to know about a client.
  private static Input inputOf(Member.AtRank at, Event.AtRank event) {
    return switch (event) {
      case Event.FindIdleSessions(_, var c) -> at.lease(c);
      case Event.KillSession(_, var c) -> at.lease(c);
      case Event.ReconnectTick(_, var c) -> new Input.Lease(at.gone().contains(c));
      case Event.ApplyBlacklist _ -> new Input.Blacklisted();
      default -> Input.NOTHING;
    };
  }

  private Vector<Move<Member, Input, Event>> haltMoves(Member.AtRank at, Budget budget) {
    return Enabled.halt(at.mds(), at.standing(), budget)
        .flatMap(event -> rankMoves(at, event, new Input.Standing(at.standing())));
  }

  @Internal
  @Override
  public List<Move<Member, Input, Event>> receive(
      int link, Member value, Input message, int place) {
    return switch (value) {
      case Member.AtRank at -> receiveAtRank(links.get(link).from(), at, message, place).asJava();
      case Member.AtClient at -> receiveAtClient(links.get(link).from(), at, message).asJava();
      case Member.AtMonitor _ -> throw new IllegalStateException("no link to the monitor");
    };
  }

  private Vector<Move<Member, Input, Event>> receiveAtClient(
      int from, Member.AtClient at, Input message) {
    var sender = ranks.get(from);
    return Enabled.listen(at.client(), sender, bounds)
        .flatMap(event -> clientMoves(at.read(sender), event, ((Input.Said) message).call()));
  }

  private Vector<Move<Member, Input, Event>> receiveAtRank(
      int from, Member.AtRank at, Input message, int place) {
    var m = at.mds();
    Vector<? extends Event.AtRank> events =
        switch (message) {
          case Input.Mail(var mail) -> Enabled.deliveries(m.rank(), ranks.get(from), mail);
          case Input.Published _ -> Vector.of(Enabled.map(m, place));
          case Input.Said(var call) ->
              Vector.of(Enabled.hear(m.rank(), clientLinks.client(from), call));
          case Input.Nothing _,
              Input.Standing _,
              Input.Lease _,
              Input.Unaware _,
              Input.Blacklisted _ ->
              Vector.empty();
        };
    return Enabled.withTrims(events, bounds)
        .flatMap(event -> rankMoves(at, event, message))
        .map(move -> withDelayedRelease(move, message));
  }

  /// If a move delays the release in `message`, returns it with that release sent again.
  private Move<Member, Input, Event> withDelayedRelease(
      Move<Member, Input, Event> move, Input message) {
    if (move.event() instanceof Event.DelayCapRelease(var r, var c)
        && message instanceof Input.Said(var release)) {
      var again = clientLinks.sendToRank(c, new Reaction.Say(r, release));
      return move(move.event(), /* completesFailure= */ false, move.next(), List.of(again));
    }
    return move;
  }

  /// Returns the move of an event at a rank, or no move if the event is disabled.
  private Vector<Move<Member, Input, Event>> rankMoves(
      Member.AtRank at, Event.AtRank event, Input input) {
    boolean completesFailure = at.standing() == MdsMap.State.FAILED;
    return switch (Kernel.step(model.rules(), at.mds(), event, input)) {
      case Transition.Disabled _ -> Vector.empty();
      case Transition.Died(var assertion) ->
          Vector.of(
              move(event, completesFailure, at.with(at.mds().withAssertion(assertion)), List.of()));
      case Transition.Taken(var next, var effects) ->
          Vector.of(
              move(
                  event,
                  completesFailure,
                  at.with(next),
                  effects
                      .flatMap(effect -> engineEffects(next.rank(), effect))
                      .appendAll(notesToMonitor(at.mds(), next))
                      .asJava()));
    };
  }

  /// Returns the notifications that tell the monitor, within the same step, that the rank's
  /// incarnation has halted, stopped or booted, or has taken a map.
  private Vector<Effect<Input>> notesToMonitor(Mds before, Mds next) {
    var now = Instance.of(next);
    Vector<Note> notes =
        now == Instance.of(before) ? Vector.empty() : Vector.of(new Note.Lives(next.rank(), now));
    if (now == Instance.RUNS && next.map().epoch() != before.map().epoch()) {
      notes = notes.append(new Note.Sees(next.rank(), next.map().epoch()));
    }
    return notes.map(note -> new Effect.Tell<>(monitorNode(), note));
  }

  /// Translates an effect of the kernel into effects on the engine's channels and nodes.
  private Vector<Effect<Input>> engineEffects(Rank from, tern.kernel.Effect effect) {
    return switch (effect) {
      case tern.kernel.Effect.Send(var to, var message) ->
          Vector.of(
              new Effect.Send<>(
                  linkBetween(ranks.indexOf(from), ranks.indexOf(to)), new Input.Mail(message)));
      case tern.kernel.Effect.Ask(var wanted) ->
          Vector.of(new Effect.Tell<>(monitorNode(), new Note.AsksFor(from, wanted)));
      case tern.kernel.Effect.Say(var to, var call) ->
          Vector.ofAll(clientLinks.sendToClient(from, to, call));
      case tern.kernel.Effect.LoseMail _ -> emptyLinksInto(ranks.indexOf(from));
    };
  }

  /// Returns the effects that discard all messages in flight to a node.
  private Vector<Effect<Input>> emptyLinksInto(int node) {
    return Vector.range(0, links.size())
        .filter(link -> links.get(link).to() == node)
        .map(Effect.Empty::new);
  }

  private int linkBetween(int from, int to) {
    for (int link = 0; link < links.size(); link++) {
      if (links.get(link).from() == from && links.get(link).to() == to) {
        return link;
      }
    }
    throw new IllegalArgumentException("no link from " + from + " to " + to);
  }

  /// Returns the move of an event at the monitor, or no move if the event is disabled.
  private Vector<Move<Member, Input, Event>> monitorMoves(
      Member.AtMonitor at, Event.AtMonitor event) {
    boolean completesFailure =
        event instanceof Event.Failing half
            && at.instances().get(half.r()).contains(Instance.HALTED);
    boolean holdsStarting = model.rules().repairs(Repair.HoldStarting);
    return switch (at.monitor().step(event, at.instances(), at.behind(), holdsStarting)) {
      case Monitor.Publication.Disabled _ -> Vector.empty();
      case Monitor.Publication.Published(var next, var readers) ->
          Vector.of(
              move(
                  event,
                  completesFailure,
                  at.with(next),
                  publish(next.map(), readers)
                      .appendAll(statusNotes(at.monitor(), next))
                      .asJava()));
    };
  }

  /// Returns the move of an event at a client, or no move if the event is disabled.
  ///
  /// @param call the message that the event receives, or null if it receives none
  private Vector<Move<Member, Input, Event>> clientMoves(
      Member.AtClient at, Event.AtClient event, @Nullable Call call) {
    var c = at.client();
    return switch (Clients.step(model.rules(), at.state(), event, call, at.down())) {
      case Reaction.Disabled _ -> Vector.empty();
      case Reaction.Died(var next) ->
          Vector.of(
              clientMove(event, at.with(next), clientLinks.notifyAwareness(c, at.state(), next)));
      case Reaction.Gone(var next) ->
          Vector.of(clientMove(event, at.gone(next), clientLinks.disconnect(c)));
      case Reaction.Taken(var next, _) when event instanceof Event.BlacklistClient ->
          Vector.of(
              clientMove(event, at.with(next), clientLinks.notifyRanks(new Note.IsBlacklisted(c))));
      case Reaction.Taken taken when event instanceof Event.ClientHandleMdsMap(_, var r) -> {
        var effects = Vector.ofAll(clientEffects(at, taken)).append(clientLinks.discardTo(r, c));
        yield Vector.of(clientMove(event, at.with(taken.next()), effects.asJava()));
      }
      case Reaction.Taken taken -> {
        var receiver =
            call instanceof Call.Reconnect ? at.heard(((Event.Listening) event).r()) : at;
        yield Vector.of(
            clientMove(event, receiver.with(taken.next()), clientEffects(receiver, taken)));
      }
    };
  }

  /// Returns the messages and notifications that a client's step sends to the ranks. A message to a
  /// rank whose reconnect request is still unread goes to the old incarnation, and so is lost.
  private List<Effect<Input>> clientEffects(Member.AtClient at, Reaction.Taken step) {
    return step.said()
        .reject(say -> at.called().containsKey(say.to()))
        .map(say -> clientLinks.sendToRank(at.client(), say))
        .appendAll(clientLinks.notifyAwareness(at.client(), at.state(), step.next()))
        .asJava();
  }

  private Vector<Effect<Input>> publish(MdsMap map, TreeSet<Rank> readers) {
    return readers
        .toVector()
        .map(r -> linkBetween(monitorNode(), ranks.indexOf(r)))
        .map(link -> new Effect.Send<>(link, new Input.Published(map)));
  }

  /// Returns the notifications for each rank whose status (up, stopped or failed) differs between
  /// two states of the monitor. The rank is notified within the same step, because its status
  /// decides whether it can halt. The clients are notified too, because they look up the rank's
  /// address in the monitor's map.
  private Vector<Effect<Input>> statusNotes(Monitor before, Monitor next) {
    var changed = Vector.ofAll(ranks).filter(r -> status(before.map(), r) != status(next.map(), r));
    return changed
        .<Effect<Input>>map(
            r -> new Effect.Tell<>(ranks.indexOf(r), new Note.Stands(status(next.map(), r))))
        .appendAll(changed.flatMap(r -> clientLinks.notifyOfStatus(r, next.map())));
  }

  private static MdsMap.State status(MdsMap map, Rank r) {
    return map.isUp(r) ? MdsMap.State.ACTIVE : map.stateOf(r);
  }

  /// Returns a move with its cost and its fairness.
  ///
  /// @param completesFailure whether the event is the second of the two events of a failure; see
  ///   [Budgets#cost]
  private static Move<Member, Input, Event> move(
      Event event, boolean completesFailure, Member next, List<Effect<Input>> effects) {
    return new Move<>(
        event,
        next,
        effects,
        Budgets.cost(event, completesFailure),
        Enabled.isOwed(event, completesFailure));
  }

  /// Returns the move of a client, which is never part of a rank's failure.
  private static Move<Member, Input, Event> clientMove(
      Event event, Member next, List<Effect<Input>> effects) {
    return move(event, /* completesFailure= */ false, next, effects);
  }

  @Internal
  @Override
  public Member told(int node, Member value, Object note) {
    return value.told((Note) note);
  }

  /// Returns the name of the assertion on which a rank or a client has aborted, if any.
  @Internal
  @Override
  public Optional<String> failure(Member value) {
    return switch (value) {
      case Member.AtRank at -> Optional.ofNullable(at.mds().assertion()).map(Object::toString);
      case Member.AtClient at -> Optional.ofNullable(at.state().assertion()).map(Object::toString);
      case Member.AtMonitor _ -> Optional.empty();
    };
  }

  /// Whether the node has no work in progress. For the monitor, this means that no rank is failed
  /// or recovering in its map. There is no need to check that a rank's new incarnation has booted:
  /// until then, an MDS map is in flight to that rank, so the cluster is not quiescent anyway.
  @Internal
  @Override
  public boolean isQuiet(Member value) {
    return switch (value) {
      case Member.AtRank at ->
          (!at.mds().halted() || hasHaltedInStop(at)) && QuietInvariants.isQuiet(at.mds());
      case Member.AtMonitor at -> !at.monitor().map().isDegraded();
      case Member.AtClient at -> !at.stopped().exists(at.state().sessions()::containsKey);
    };
  }

  private static boolean hasHaltedInStop(Member.AtRank at) {
    return at.mds().halted() && at.standing() == MdsMap.State.STOPPED;
  }

  /// Whether the channel leads to a stopped rank that never reads it. Such a rank reads no messages
  /// from clients, and nothing at all if it has crashed.
  @Internal
  @Override
  public boolean ignores(int link, Member value) {
    return value instanceof Member.AtRank at
        && (hasHaltedInStop(at)
            || (isClient(links.get(link).from()) && at.mds().state() == MdsMap.State.STOPPED));
  }

  /// Whether the node is the monitor, and its map has a failed rank. If no weakly fair step is
  /// enabled in such a state, the rank never recovers.
  @Internal
  @Override
  public boolean isDown(Member value) {
    return value instanceof Member.AtMonitor at && hasFailed(at.monitor().map());
  }

  private static boolean hasFailed(MdsMap map) {
    return map.state().containsValue(MdsMap.State.FAILED);
  }

  /// Whether all of the node's unfinished work, if any, waits for a failed rank. A rank may then
  /// have ambiguous imports, but no other migration.
  @Internal
  @Override
  public boolean isSettled(Member value) {
    return switch (value) {
      case Member.AtClient _ -> true;
      case Member.AtRank at -> hasOnlyAmbiguousImports(at.mds());
      case Member.AtMonitor at -> !at.monitor().map().isDegraded() || hasFailed(at.monitor().map());
    };
  }

  private static boolean hasOnlyAmbiguousImports(Mds m) {
    return m.exports().isEmpty() && m.imports().keySet().forAll(m.ambiguousImports()::containsKey);
  }

  /// Whether the node is a rank whose migration is waiting for a client to connect. No client is
  /// obliged to connect, so the wait may last forever. Only Ceph's debug option
  /// `mds_inject_migrator_session_race` causes such a wait.
  @Internal
  @Override
  public boolean isHeldUp(Member value) {
    return value instanceof Member.AtRank at && RestInvariants.isInjected(at.mds());
  }

  @Internal
  @Override
  public String action(Event event) {
    return event.getClass().getSimpleName();
  }

  @Internal
  @Override
  public Cluster state(List<Member> nodes, List<List<Input>> contents, List<Integer> budget) {
    return assembler.assemble(nodes, contents, budget);
  }
}
