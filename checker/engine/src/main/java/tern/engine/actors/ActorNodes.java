package tern.engine.actors;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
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
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorState.Status;
import tern.engine.actors.HandlerContext.Outcome;
import tern.engine.reflect.Details;
import tern.engine.system.Mistakes;
import tern.engine.system.MutationFingerprint;
import tern.engine.text.Text;
import tern.engine.usercode.Watchdog;
import tern.harness.Actor;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.Envelope;

/// The initial states and the moves of an [ActorSystem]. Actor `i` is node `i`, and receives from
/// link `i`. Each `HistoryVariable` has a further node after these.
public final class ActorNodes<M> {
  /// The systems that have been built. A record has no field in which to keep its own. The values
  /// are soft, because their properties may refer to the key.
  private static final Map<ActorSystem<?>, SoftReference<ActorNodes<?>>> BUILT =
      new WeakHashMap<>();

  /// The last result of [#of], which a search finds without a lock.
  private static volatile @Nullable Recent recent;

  /// The last step whose handler has thrown on this thread, for [#failureOf]. An exception cannot
  /// carry it, as the JVM shares some exceptions.
  private static final ThreadLocal<@Nullable FailedStep> THROWING_STEP = new ThreadLocal<>();

  /// The value of an actor's node while its `start` handler runs. No handler sees it.
  private static final ActorState NOT_STARTED = ActorState.of("");

  private final ActorDeclarations<M> actors = new ActorDeclarations<>();
  private final Roster<M> roster = actors.roster();
  private final ActorBudgets budgets = actors.budgets();
  private final HistoryVariables histories = actors.histories();
  private final List<Link> links;
  private final List<InitialState<M>> initialStates;

  /// The [MutationFingerprint] of each actor's behaviour at the end of `define`.
  private final long[] fingerprints;

  /// An exception of a protocol, with the step of an actor if that step's handler has thrown it.
  public record CallFailure(Throwable exception, Optional<FailedStep> step) {}

  /// A step whose handler has thrown, with the values that it had chosen until then.
  public record FailedStep(ActorEvent event, List<@Nullable Object> chosen) {}

  private record Recent(ActorSystem<?> system, ActorNodes<?> nodes) {}

  /// The states that the `start` handlers of some actors have returned, their effects, and the
  /// values that each has chosen.
  private record InitialState<M>(
      List<ActorState> nodes,
      List<Effect<Envelope<M>>> effects,
      List<List<@Nullable Object>> chosen) {
    InitialState<M> with(Outcome<M> nextActor) {
      var all = new ArrayList<>(effects);
      all.addAll(nextActor.effects());
      return new InitialState<>(
          Copy.with(nodes, nextActor.next()), all, Copy.with(chosen, nextActor.chosen()));
    }

    /// Returns the parts that must be equal on each run. A chosen value need not have `equals`.
    List<?> result() {
      return List.of(nodes, effects);
    }
  }

  private ActorNodes(ActorSystem<M> system) {
    system.define(actors);
    Mistakes.require(roster.size() > 0, "the system has no actors", "add one in define()");
    Mistakes.require(
        !isPersistent() || !budgets.allowsAny(ActorBudgets.DUPLICATES),
        "a persistent network has a budget of duplicates",
        "remove it, as every message can arrive any number of times");
    links = roster.addresses().stream().map(it -> Link.inbox(it.node(), actors.network())).toList();
    fingerprints =
        roster.addresses().stream()
            .map(roster::behaviour)
            .mapToLong(MutationFingerprint::of)
            .toArray();
    initialStates = runStartHandlers();
    Mistakes.require(
        initialStates.stream()
            .map(InitialState::result)
            .toList()
            .equals(runStartHandlers().stream().map(InitialState::result).toList()),
        "an actor's start() returns a different state or message on each call",
        "use records or enums for states and messages, and keep handlers pure");
  }

  /// Returns the nodes of a system. The first call for a system runs its `define`.
  @SuppressWarnings({"unchecked", "ReferenceEquality"})
  public // a system is built with its own messages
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

  /// Makes the next use of a protocol run its `define` again, if it is an [ActorSystem]. A test may
  /// have changed a field that the method reads since the last check.
  public static void forget(NodeSystem<?, ?, ?, ?> protocol) {
    if (protocol instanceof ActorSystem<?> system) {
      synchronized (BUILT) {
        BUILT.remove(system);
        recent = null;
      }
    }
  }

  /// Runs a call of a protocol, and returns its exception, if it throws one.
  public static Optional<CallFailure> failureOf(Runnable call) {
    THROWING_STEP.remove(); // it may hold the step of an earlier exception
    try {
      call.run();
      return Optional.empty();
    } catch (Throwable e) {
      return Optional.of(new CallFailure(e, Optional.ofNullable(THROWING_STEP.get())));
    }
  }

  public ActorDeclarations<M> actors() {
    return actors;
  }

  public List<Link> links() {
    return links;
  }

  /// Whether a message stays in the network after its delivery.
  private boolean isPersistent() {
    return actors.network() == Link.Kind.SET;
  }

  /// Returns each combination of the outcomes of the actors' `start` handlers.
  private List<InitialState<M>> runStartHandlers() {
    var all = List.of(new InitialState<M>(List.of(), List.of(), List.of()));
    for (var actor : roster.addresses()) {
      var outcomes =
          HandlerContext.outcomes(
              actors,
              actor,
              NOT_STARTED,
              new HandlerChoices(actor),
              roster.behaviour(actor)::start);
      requireSameFields(actor);
      Mistakes.require(
          !outcomes.isEmpty()
              && outcomes.stream().allMatch(it -> !it.ignored() && it.cost() == Move.FREE),
          actor + " has no initial state, or spends a budget in start()",
          "return a state from start()");
      Mistakes.require(
          (long) all.size() * outcomes.size() <= HandlerChoices.MAX_RUNS,
          Text.format("the actors have over %,d initial states", HandlerChoices.MAX_RUNS),
          "make their choices in a first step");
      all = all.stream().flatMap(it -> outcomes.stream().map(it::with)).toList();
    }
    return all;
  }

  public List<List<ActorState>> starts() {
    return initialStates.stream().map(this::withHistories).toList();
  }

  private List<ActorState> withHistories(InitialState<M> start) {
    Watchdog.noteProgress();
    var nodes = new ArrayList<>(start.nodes);
    histories.all().forEach(it -> nodes.add(ActorState.of(it.initial)));
    for (var effect : start.effects) {
      if (effect instanceof Effect.Tell<Envelope<M>>(int node, Object note)) {
        var variable = histories.atNode(node);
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

  public List<Effect.Send<Envelope<M>>> inFlightAtStart(int start) {
    return initialStates.get(start).effects.stream()
        .filter(Effect.Send.class::isInstance)
        .map(it -> (Effect.Send<Envelope<M>>) it)
        .toList();
  }

  /// Returns the values that each actor has chosen in its `start` handler.
  public List<List<@Nullable Object>> chosenAtStart(int start) {
    return initialStates.get(start).chosen;
  }

  /// Runs the handler of an event again, and returns for each of its moves the values that it has
  /// chosen. A move that several choices lead to gets the first of them. For one of an actor's own
  /// steps, the result has the moves of all of them.
  @SuppressWarnings("unchecked")
  public // an event of this system has one of its messages
  Map<Move<?, ?, ?>, List<@Nullable Object>> chosenIn(ActorEvent event, ActorState value) {
    var chosen = new HashMap<Move<?, ?, ?>, List<@Nullable Object>>();
    var moves = new Moves(event.actor(), value, chosen);
    switch (event) {
      case ActorEvent.Own _ -> moves.addOwnSteps();
      case ActorEvent.Receive it ->
          moves.addDelivery(new Envelope<>(it.from(), it.actor(), (M) it.message()));
      case ActorEvent.Timeout it -> moves.addTimeout(it.timer());
      case ActorEvent.Restart _ -> moves.addRestart();
      default -> {} // a fault has no handler
    }
    return chosen;
  }

  /// Throws if a handler has changed a field of its actor, as no state would record that change.
  private void requireSameFields(Address actor) {
    if (MutationFingerprint.differs(fingerprints[actor.node()], roster.behaviour(actor))) {
      throw new InvalidProtocolException(
          "the actor " + actor.group() + " changes one of its fields",
          "keep that value in the actor's state, or mark a field as transient if no step or property reads it");
    }
  }

  /// Returns the moves of a node that take no message.
  public List<Move<ActorState, Envelope<M>, ActorEvent>> moves(int node, ActorState value) {
    boolean isHistoryVariable = node >= roster.size();
    if (isHistoryVariable || value.status() == Status.CRASHED) {
      return List.of();
    }
    var moves = new Moves(roster.addressOf(node), value, /* chosen= */ null);
    if (value.status() == Status.RESTARTING) {
      moves.addRestart();
    } else {
      moves.addOwnSteps();
      value.timers().stream().sorted().forEach(moves::addTimeout);
      budgets.crashes().forEach(moves::addCrash);
    }
    return moves.all;
  }

  /// Returns the moves that deliver, lose or duplicate a message to an actor.
  public List<Move<ActorState, Envelope<M>, ActorEvent>> receive(
      ActorState value, Envelope<M> mail) {
    var self = mail.to();
    var moves = new Moves(self, value, /* chosen= */ null);
    var loss = new ActorEvent.Lose(self, mail.from(), mail.message());
    if (value.status() == Status.UP) {
      moves.addDelivery(mail);
      if (budgets.allowsAny(ActorBudgets.LOSSES)) {
        moves.addFault(loss, new Effect.Lose<>(), budgets.indexOf(ActorBudgets.LOSSES));
      }
      if (budgets.allowsAny(ActorBudgets.DUPLICATES)) {
        moves.addFault(
            new ActorEvent.Duplicate(self, mail.from(), mail.message()),
            new Effect.Duplicate<>(),
            budgets.indexOf(ActorBudgets.DUPLICATES));
      }
    } else if (value.status() == Status.RESTARTING && !isPersistent()) {
      moves.addFault(loss, new Effect.Lose<>(), Move.FREE);
    }
    return moves.all;
  }

  /// The condition under which the moves of a handler are weakly fair.
  private enum Fair {
    NEVER,
    UNLESS_IT_SPENDS,
    ALWAYS;

    boolean appliesTo(Outcome<?> outcome) {
      return this == ALWAYS || (this == UNLESS_IT_SPENDS && outcome.cost() == Move.FREE);
    }
  }

  /// The moves of one actor in one state.
  private final class Moves implements Actor.Steps<Object, M> {
    private final List<Move<ActorState, Envelope<M>, ActorEvent>> all = new ArrayList<>();
    private final Actor.Directory directory;
    private final Actor<Object, M> actor;
    private final ActorState value;

    /// The map that gets the chosen values of each move, or null in a search.
    private final @Nullable Map<Move<?, ?, ?>, List<@Nullable Object>> chosen;

    Moves(
        Address self,
        ActorState value,
        @Nullable Map<Move<?, ?, ?>, List<@Nullable Object>> chosen) {
      this.chosen = chosen;
      this.directory = new ActorDirectory(roster, self);
      this.actor = roster.behaviour(self);
      this.value = value;
    }

    void addOwnSteps() {
      actor.steps(value.state(), this);
      requireSameFields(self());
    }

    @Override
    public void add(Object label, Function<Actor.Context<M>, Object> handler) {
      run(new ActorEvent.Own(self(), label), value, Fair.UNLESS_IT_SPENDS, handler);
    }

    @Override
    public void addOptional(Object label, Function<Actor.Context<M>, Object> handler) {
      run(new ActorEvent.Own(self(), label), value, Fair.NEVER, handler);
    }

    void addDelivery(Envelope<M> mail) {
      run(
          new ActorEvent.Receive(self(), mail.from(), mail.message()),
          value,
          Fair.UNLESS_IT_SPENDS,
          me -> actor.receive(value.state(), mail.from(), mail.message(), me));
    }

    void addTimeout(String timer) {
      var budget = budgets.ofTimer(timer);
      var otherTimers = Copy.without(value.timers(), timer);
      run(
          new ActorEvent.Timeout(self(), timer),
          new ActorState(value.state(), otherTimers, Status.UP, value.pending()),
          budget.isPresent() ? Fair.ALWAYS : Fair.UNLESS_IT_SPENDS,
          me -> {
            budget.ifPresent(me::spend);
            return actor.timeout(value.state(), timer, me);
          });
    }

    void addCrash(ActorBudgets.Crashes crashes) {
      if (crashes.applyTo(self()) && budgets.allowsAny(crashes.budget())) {
        var event = new ActorEvent.Crash(self(), crashes.status() == Status.RESTARTING);
        var down = new ActorState(value.state(), Set.of(), crashes.status(), /* pending= */ false);
        int cost = budgets.indexOf(crashes.budget());
        all.add(new Move<>(event, down, List.of(), cost, /* owed= */ false));
      }
    }

    void addRestart() {
      run(
          new ActorEvent.Restart(self()),
          value,
          Fair.UNLESS_IT_SPENDS,
          me -> actor.restart(value.state(), me));
    }

    /// Adds a fault of the network, which leaves the actor unchanged.
    void addFault(ActorEvent event, Effect<Envelope<M>> effect, int cost) {
      all.add(new Move<>(event, value, List.of(effect), cost, /* owed= */ false));
    }

    /// Adds a move for each distinct outcome of a handler.
    private void run(
        ActorEvent event, ActorState before, Fair fair, Function<Actor.Context<M>, ?> handler) {
      var moves =
          outcomes(event, before, handler).stream()
              .filter(it -> !it.ignored() || isMoveIfIgnored(event))
              .map(it -> move(event, it, fair));
      all.addAll(Details.distinct(moves, Watchdog::noteProgress));
      requireSameFields(self());
    }

    private Move<ActorState, Envelope<M>, ActorEvent> move(
        ActorEvent event, Outcome<M> outcome, Fair fair) {
      var move =
          new Move<>(
              event,
              outcome.next(),
              effects(event, outcome),
              outcome.cost(),
              fair.appliesTo(outcome));
      if (chosen != null && !outcome.chosen().isEmpty()) {
        chosen.putIfAbsent(move, outcome.chosen());
      }
      return move;
    }

    /// Whether an event changes the state even if its handler ignores it, as when it uses up a
    /// message or a timer.
    private boolean isMoveIfIgnored(ActorEvent event) {
      return event instanceof ActorEvent.Receive
          ? !isPersistent()
          : !(event instanceof ActorEvent.Own);
    }

    private List<Outcome<M>> outcomes(
        ActorEvent event, ActorState before, Function<Actor.Context<M>, ?> handler) {
      var choices = new HandlerChoices(self());
      Watchdog.beginStep(event);
      try {
        return HandlerContext.outcomes(actors, self(), before, choices, handler);
      } catch (RuntimeException | Error e) {
        THROWING_STEP.set(new FailedStep(event, choices.chosen()));
        throw e;
      } finally {
        Watchdog.endStep();
      }
    }

    /// Returns the effects of a handler, with the notes that tell history variables of the received
    /// message and of the change of state.
    private List<Effect<Envelope<M>>> effects(ActorEvent event, Outcome<M> outcome) {
      var effects = new ArrayList<Effect<Envelope<M>>>();
      if (event instanceof ActorEvent.Receive it && !outcome.ignored()) {
        var mail = new Envelope<>(it.from(), self(), it.message());
        effects.addAll(histories.notifying(new HistoryNode.Received(mail)));
      }
      effects.addAll(outcome.effects());
      var after = outcome.next().state();
      List<Effect<Envelope<M>>> ofChange =
          histories.notifying(new HistoryNode.Changed(self(), value.state(), after));
      if (!ofChange.isEmpty() && !Details.areSame(value.state(), after)) {
        effects.addAll(ofChange);
      }
      return effects;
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
