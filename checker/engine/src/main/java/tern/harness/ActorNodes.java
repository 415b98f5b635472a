package tern.harness;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.Text;
import tern.checker.engine.guard.Watchdog;
import tern.checker.engine.reflect.Details;
import tern.checker.engine.reflect.MutationFingerprint;
import tern.harness.ActorState.Status;

/// The initial states and the moves of an [ActorSystem]. Actor `i` is node `i`, and receives from
/// link `i`. Each [HistoryVariable] has a further node after these.
final class ActorNodes<M> {
  /// The systems that have been built. A record has no field in which to keep its own. The values
  /// are soft, because their properties may refer to the key.
  private static final Map<ActorSystem<?>, SoftReference<ActorNodes<?>>> BUILT =
      new WeakHashMap<>();

  /// The last result of [#of], which a search finds without a lock.
  private static volatile @Nullable Recent recent;

  /// The last step whose handler has thrown on this thread. An exception cannot carry it, as the
  /// JVM shares some exceptions.
  static final ThreadLocal<@Nullable ActorEvent> THROWING = new ThreadLocal<>();

  final Actors<M> actors = new Actors<>();
  final List<Link> links;
  private final List<Start<M>> starts;

  /// The [MutationFingerprint] of each actor's behaviour at the end of `define`.
  private final long[] fields;

  private record Recent(ActorSystem<?> system, ActorNodes<?> nodes) {}

  private record Start<M>(List<ActorState> nodes, List<Effect<Envelope<M>>> effects) {}

  private ActorNodes(ActorSystem<M> system) {
    system.define(actors);
    Actors.require(!actors.addresses.isEmpty(), "the system has no actors", "add one in define()");
    Actors.require(
        actors.network != Link.Kind.SET || budget(Actors.DUPLICATES) == Move.FREE,
        "a persistent network has a budget of duplicates",
        "remove it, as every message can arrive any number of times");
    links = actors.addresses.stream().map(it -> Link.inbox(it.node(), actors.network)).toList();
    fields = actors.behaviours.stream().mapToLong(MutationFingerprint::of).toArray();
    starts = start();
    Actors.require(
        starts.equals(start()),
        "an actor's start() returns a different state or message on each call",
        "use records or enums for states and messages, and keep handlers pure");
  }

  @SuppressWarnings({"unchecked", "ReferenceEquality"}) // a system is built with its own messages
  static <M> ActorNodes<M> of(ActorSystem<M> system) {
    var last = recent;
    if (last == null || last.system != system) {
      synchronized (BUILT) {
        var reference = BUILT.get(system);
        var known = reference == null ? null : reference.get();
        last = new Recent(system, known == null ? new ActorNodes<>(system) : known);
        BUILT.put(system, new SoftReference<>(last.nodes));
        recent = last;
      }
    }
    return (ActorNodes<M>) last.nodes;
  }

  /// Makes the next use of a system run its `define` again. A test may have changed a field that
  /// the method reads since the last check.
  static void forget(ActorSystem<?> system) {
    synchronized (BUILT) {
      BUILT.remove(system);
      recent = null;
    }
  }

  List<ActorGroup<?>> groups() {
    return List.copyOf(actors.groups.values());
  }

  /// Returns each combination of the outcomes of the actors' `start` handlers.
  private List<Start<M>> start() {
    var all = List.of(new Start<M>(List.of(), List.of()));
    for (var actor : actors.addresses) {
      var outcomes =
          new HandlerContext<>(actors, actor, ActorState.of("")).outcomes(behaviour(actor)::start);
      requireSameFields(actor);
      Actors.require(
          !outcomes.isEmpty()
              && outcomes.stream().allMatch(it -> !it.ignored() && it.cost() == Move.FREE),
          actor + " has no initial state, or spends a budget in start()",
          "return a state from start()");
      Actors.require(
          (long) all.size() * outcomes.size() <= HandlerContext.MOST_RUNS,
          Text.format("the actors have over %,d initial states", HandlerContext.MOST_RUNS),
          "make their choices in a first step");
      all = all.stream().flatMap(it -> outcomes.stream().map(next -> with(it, next))).toList();
    }
    return all;
  }

  private static <M> Start<M> with(Start<M> start, HandlerContext.Outcome<M> outcome) {
    var effects = new ArrayList<>(start.effects);
    effects.addAll(outcome.effects());
    return new Start<>(Copy.with(start.nodes, outcome.next()), effects);
  }

  List<List<ActorState>> starts() {
    return starts.stream().map(this::withHistories).toList();
  }

  private List<ActorState> withHistories(Start<M> start) {
    var nodes = new ArrayList<>(start.nodes);
    actors.histories.forEach(it -> nodes.add(ActorState.of(it.initial)));
    for (var effect : start.effects) {
      if (effect instanceof Effect.Tell<Envelope<M>>(int node, Object note)) {
        var variable = actors.historyAt(node);
        var before = nodes.get(node);
        long fingerprint = MutationFingerprint.of(before);
        nodes.set(node, variable.after(before, note));
        if (MutationFingerprint.differs(fingerprint, before)) {
          throw MutationFingerprint.changed(
              "the history variable " + variable.name + " is changed in place");
        }
      }
    }
    return List.copyOf(nodes);
  }

  List<Effect.Send<Envelope<M>>> inFlightAtStart(int start) {
    return starts.get(start).effects.stream()
        .filter(Effect.Send.class::isInstance)
        .map(it -> (Effect.Send<Envelope<M>>) it)
        .toList();
  }

  private Actor<Object, M> behaviour(Address actor) {
    return actors.behaviours.get(actor.node());
  }

  /// Throws if a handler has changed a field of its actor, as no state would record that change.
  private void requireSameFields(Address actor) {
    if (MutationFingerprint.differs(fields[actor.node()], behaviour(actor))) {
      throw new InvalidProtocolException(
          "the actor " + actor.group() + " changes one of its fields",
          "keep that value in the actor's state, or mark a field that is only a cache as transient");
    }
  }

  /// Returns the index of a budget of faults, or [Move#FREE] if it allows none.
  private int budget(String name) {
    return actors.budgets.getOrDefault(name, 0) > 0 ? actors.budget(name) : Move.FREE;
  }

  List<Move<ActorState, Envelope<M>, ActorEvent>> moves(int node, ActorState value) {
    if (node >= actors.addresses.size() || value.status() == Status.CRASHED) {
      return List.of();
    }
    var self = actors.addresses.get(node);
    var actor = behaviour(self);
    var moves = new Moves(self, value);
    if (value.status() == Status.RESTARTING) {
      moves.run(new ActorEvent.Restart(self), value, true, me -> actor.restart(value.state(), me));
      return moves.all;
    }
    actor.steps(value.state(), moves);
    requireSameFields(self);
    for (var timer : value.timers().stream().sorted().toList()) {
      var timers = Copy.without(value.timers(), timer);
      moves.run(
          new ActorEvent.Timeout(self, timer),
          new ActorState(value.state(), timers, Status.UP, value.pending()),
          true,
          me -> {
            Optional.ofNullable(actors.timerBudgets.get(timer)).ifPresent(me::spend);
            return actor.timeout(value.state(), timer, me);
          });
    }
    for (var crashes : actors.crashes) {
      if (crashes.strike(self) && budget(crashes.budget()) != Move.FREE) {
        var event = new ActorEvent.Crash(self, crashes.status() == Status.RESTARTING);
        var down = new ActorState(value.state(), Set.of(), crashes.status(), false);
        moves.all.add(new Move<>(event, down, List.of(), budget(crashes.budget()), false));
      }
    }
    return moves.all;
  }

  List<Move<ActorState, Envelope<M>, ActorEvent>> receive(ActorState value, Envelope<M> mail) {
    var self = mail.to();
    var moves = new Moves(self, value);
    var lose = new ActorEvent.Lose(self, mail.from(), mail.message());
    if (value.status() != Status.UP) {
      if (value.status() == Status.RESTARTING && actors.network != Link.Kind.SET) {
        moves.fault(lose, new Effect.Lose<>(), Move.FREE);
      }
      return moves.all;
    }
    moves.run(
        new ActorEvent.Receive(self, mail.from(), mail.message()),
        value,
        true,
        me -> behaviour(self).receive(value.state(), mail.from(), mail.message(), me));
    if (budget(Actors.LOSSES) != Move.FREE) {
      moves.fault(lose, new Effect.Lose<>(), budget(Actors.LOSSES));
    }
    if (budget(Actors.DUPLICATES) != Move.FREE) {
      var duplicate = new ActorEvent.Duplicate(self, mail.from(), mail.message());
      moves.fault(duplicate, new Effect.Duplicate<>(), budget(Actors.DUPLICATES));
    }
    return moves.all;
  }

  /// The moves of one actor in one state.
  private final class Moves implements Actor.Steps<Object, M> {
    private final List<Move<ActorState, Envelope<M>, ActorEvent>> all = new ArrayList<>();
    private final Actor.Directory directory;
    private final ActorState value;

    Moves(Address self, ActorState value) {
      this.directory = new HandlerContext<>(actors, self, value);
      this.value = value;
    }

    /// Adds a move for each distinct outcome of a handler. To ignore a step of the actor's own, or
    /// a message that stays in the network, is no move.
    void run(
        ActorEvent event, ActorState before, boolean fair, Function<Actor.Context<M>, ?> handler) {
      boolean consumes =
          event instanceof ActorEvent.Receive
              ? actors.network != Link.Kind.SET
              : !(event instanceof ActorEvent.Own);
      boolean metered =
          event instanceof ActorEvent.Timeout it && actors.timerBudgets.containsKey(it.timer());
      var moves =
          outcomes(event, before, handler).stream()
              .filter(it -> consumes || !it.ignored())
              .map(it ->
                  new Move<>(
                      event,
                      it.next(),
                      observed(event, it),
                      it.cost(),
                      fair && (metered || it.cost() == Move.FREE)));
      all.addAll(Details.distinct(moves));
      requireSameFields(self());
    }

    /// Returns the effects of a step, with the notes of its message and its change of state.
    private List<Effect<Envelope<M>>> observed(
        ActorEvent event, HandlerContext.Outcome<M> outcome) {
      var effects = new ArrayList<Effect<Envelope<M>>>();
      if (event instanceof ActorEvent.Receive it && !outcome.ignored()) {
        var mail = new Envelope<>(it.from(), self(), it.message());
        effects.addAll(actors.observers(new HistoryVariable.Received(mail)));
      }
      effects.addAll(outcome.effects());
      var after = outcome.next().state();
      var ofChange = actors.observers(new HistoryVariable.Changed(self(), value.state(), after));
      if (!ofChange.isEmpty() && !Details.areSame(value.state(), after)) {
        effects.addAll(ofChange);
      }
      return effects;
    }

    private List<HandlerContext.Outcome<M>> outcomes(
        ActorEvent event, ActorState before, Function<Actor.Context<M>, ?> handler) {
      Watchdog.in(event);
      try {
        return new HandlerContext<>(actors, self(), before).outcomes(handler);
      } catch (RuntimeException | Error e) {
        THROWING.set(event);
        throw e;
      } finally {
        Watchdog.in(null);
      }
    }

    void fault(ActorEvent event, Effect<Envelope<M>> effect, int cost) {
      all.add(new Move<>(event, value, List.of(effect), cost, false));
    }

    @Override
    public void add(Object label, Function<Actor.Context<M>, Object> handler) {
      run(new ActorEvent.Own(self(), label), value, true, handler);
    }

    @Override
    public void addOptional(Object label, Function<Actor.Context<M>, Object> handler) {
      run(new ActorEvent.Own(self(), label), value, false, handler);
    }

    @Override
    public Address self() {
      return directory.self();
    }

    @Override
    public Address address(String name) {
      return directory.address(name);
    }

    @Override
    public List<Address> group(String name) {
      return directory.group(name);
    }
  }
}
