package tern.harness;

import static tern.harness.Mistakes.require;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Link;
import tern.checker.engine.Text;
import tern.harness.ActorState.Status;

/// The declarations of an [ActorSystem]: its actors, network, faults, properties and TLA+
/// variables. Unless declared otherwise, the network is unordered, and there are no faults. Each
/// method throws an [tern.checker.engine.InvalidProtocolException] for a declaration that makes no
/// sense.
///
/// @param <M> a message
public final class Actors<M> {
  private static final Pattern NAME = Pattern.compile("[A-Za-z]\\w*");
  private static final Set<String> RESERVED =
      Set.of("network", "timers", "crashed", "restarting", "spent", "history", "pending");
  private static final int MAX_GROUP_SIZE = 1_000;

  private final Roster<M> roster = new Roster<>();
  private final ActorBudgets budgets = new ActorBudgets();
  private final HistoryVariables histories = new HistoryVariables(roster);
  private final List<Property<World<M>>> properties = new ArrayList<>();
  private final List<Predicate<World<M>>> bounds = new ArrayList<>();
  private final List<Fairness<?>> fairness = new ArrayList<>();
  private final Map<String, Function<World<M>, ?>> specVariables = new LinkedHashMap<>();
  private @Nullable Function<ActorEvent, ?> specActions;
  private Link.Kind network = Link.Kind.BAG;

  Actors() {}

  /// Adds one actor, whose address has the given name.
  public <S> ActorGroup<S> add(String name, Actor<S, M> actor) {
    var members = addActors(name, IntStream.of(Address.ALONE), actor);
    return roster.addGroup(new ActorGroup<>(name, members, /* symmetric= */ false));
  }

  /// Adds a group of actors with the same behaviour, named `name1`, `name2` and so on.
  public <S> ActorGroup<S> add(String name, int count, Actor<S, M> actor) {
    var members = addActors(name, indices(name, count), actor);
    return roster.addGroup(new ActorGroup<>(name, members, /* symmetric= */ false));
  }

  /// Adds a group of actors that are interchangeable, for [Check#symmetry()] to exploit. Neither an
  /// actor nor a property may then depend on the order or the numbers of the members.
  ///
  /// Tern tests each call of a handler under every renaming, up to 2,000 calls and outcomes. It
  /// tests each property under up to 24 renamings, which are all those of four members.
  public <S> ActorGroup<S> addSymmetric(String name, int count, Actor<S, M> actor) {
    var members = addActors(name, indices(name, count), actor);
    return roster.addGroup(new ActorGroup<>(name, members, /* symmetric= */ true));
  }

  private static IntStream indices(String name, int count) {
    require(
        count >= 0 && count <= MAX_GROUP_SIZE,
        "the group %s has %s actors".formatted(name, count),
        Text.format("give it 0 to %,d", MAX_GROUP_SIZE));
    return IntStream.rangeClosed(1, count);
  }

  private List<Address> addActors(String name, IntStream indices, Actor<?, M> actor) {
    requireName("an actor", name);
    return roster.addActors(name, indices, actor);
  }

  private void requireName(String subject, String name) {
    var mistake = "%s cannot be named \"%s\"".formatted(subject, name);
    require(!RESERVED.contains(name), mistake, "Tern uses that name");
    require(NAME.matcher(name).matches(), mistake, "use a letter, then letters and digits");
    require(!histories.hasVariable(name), mistake, "a history variable has that name");
  }

  /// Delivers messages in any order, each once. This is the default.
  public Actors<M> unordered() {
    network = Link.Kind.BAG;
    return this;
  }

  /// Delivers the messages from one actor to another in the order of sending, each once.
  public Actors<M> ordered() {
    network = Link.Kind.FIFO;
    return this;
  }

  /// Keeps every message in the network after its delivery, like the set of messages in many TLA+
  /// specs. A message can then arrive any number of times, in any order.
  public Actors<M> persistent() {
    network = Link.Kind.SET;
    return this;
  }

  /// Lets the network lose up to `times` messages. The budget is named `losses`.
  public Actors<M> loses(int times) {
    return budget(ActorBudgets.LOSSES, times);
  }

  /// Lets the network duplicate up to `times` messages. The budget is named `duplicates`.
  public Actors<M> duplicates(int times) {
    return budget(ActorBudgets.DUPLICATES, times);
  }

  /// Lets up to `times` actors crash for good. The budget is named `crashes`.
  ///
  /// @param groups the actors that may crash; none for all
  public Actors<M> crashes(int times, ActorGroup<?>... groups) {
    budgets.addCrashes("crashes", times, Status.CRASHED, List.of(groups));
    return this;
  }

  /// Lets actors crash and [restart][Actor#restart], up to `times` times in all. A crash cancels
  /// the actor's timers, and a message that arrives before the restart may be lost. The budget is
  /// named `restarts`.
  ///
  /// @param groups the actors that may crash; none for all
  public Actors<M> restarts(int times, ActorGroup<?>... groups) {
    budgets.addCrashes("restarts", times, Status.RESTARTING, List.of(groups));
    return this;
  }

  /// Lets the timers with this name expire up to `times` times in all. Unlike a step that
  /// [spends][Actor.Context#spend], such a timeout stays fair while the budget lasts. The budget is
  /// named like `retry timeouts`.
  public Actors<M> timeouts(String timer, int times) {
    budgets.addTimeouts(timer, times);
    return this;
  }

  /// Declares a budget that all actors share, and [spend][Actor.Context#spend] one unit at a time.
  public Actors<M> budget(String name, int times) {
    budgets.add(name, times);
    return this;
  }

  /// Declares an invariant; see [Property#always].
  public Actors<M> always(String name, Predicate<World<M>> test) {
    return check(Property.always(name, test));
  }

  /// Declares that `test` must be true of the worlds before and after every step; see
  /// [Property#everyStep].
  public Actors<M> everyStep(String name, BiPredicate<World<M>, World<M>> test) {
    return check(Property.everyStep(name, test));
  }

  /// Declares that some state must satisfy `test`; see [Property#sometimes].
  public Actors<M> sometimes(String name, Predicate<World<M>> test) {
    return check(Property.sometimes(name, test));
  }

  /// Declares that `test` must never stay false forever; see [Property#eventually].
  public Actors<M> eventually(String name, Predicate<World<M>> test) {
    return check(Property.eventually(name, test));
  }

  /// Declares that `test` must be true at least once; see [Property#inevitably].
  public Actors<M> inevitably(String name, Predicate<World<M>> test) {
    return check(Property.inevitably(name, test));
  }

  /// Declares that `test` must become true and stay true; see [Property#eventuallyAlways].
  public Actors<M> eventuallyAlways(String name, Predicate<World<M>> test) {
    return check(Property.eventuallyAlways(name, test));
  }

  /// Declares that `goal` must follow whenever `premise` is true; see [Property#leadsTo].
  public Actors<M> leadsTo(String name, Predicate<World<M>> premise, Predicate<World<M>> goal) {
    return check(Property.leadsTo(name, premise, goal));
  }

  /// Declares a leads-to property for each member of a group, named like `Served(client1)`.
  public Actors<M> leadsTo(
      String name,
      ActorGroup<?> group,
      BiPredicate<World<M>, Address> premise,
      BiPredicate<World<M>, Address> goal) {
    properties.addAll(Property.leadsTo(name, group.members(), premise, goal));
    return this;
  }

  /// Declares that every state must have a step, unless it satisfies `isFinal`.
  public Actors<M> noDeadlock(Predicate<World<M>> isFinal) {
    return check(Property.noDeadlock(isFinal));
  }

  /// Declares that every state must have a step.
  public Actors<M> noDeadlock() {
    return check(Property.noDeadlock());
  }

  /// Declares a [HistoryVariable], whose methods say which events update it.
  public <H> HistoryVariable<H> history(String name, H initial) {
    requireName("a history variable", name);
    require(
        roster.findGroup(name).isEmpty() && roster.findAddress(name).isEmpty(),
        "an actor and a history variable are named " + name,
        "rename one");
    if (initial == null) {
      throw Mistakes.withoutRemedy("the history variable " + name + " begins as null");
    }
    return histories.add(name, initial);
  }

  /// Keeps the [History] of the actors' [operations][Actor.Context#invoke] in a history variable,
  /// and declares the invariant that it is linearizable.
  @SuppressWarnings("unchecked") // an operation of another type throws, which is a violation
  public Actors<M> linearizable(String name, Sequential<?, ?, ?> model) {
    var untyped = (Sequential<?, Object, Object>) model;
    histories.addModel(untyped);
    return always(name, world -> world.history().isLinearizable(untyped));
  }

  /// Declares a property of any kind.
  public Actors<M> check(Property<World<M>> property) {
    properties.add(property);
    return this;
  }

  /// Declares the fairness that liveness properties assume, in place of the default. The default,
  /// `Fairness.weak().each()`, is that each delivery, timeout, restart and step of an actor's own
  /// happens if it stays enabled. Faults, optional steps and steps that spend a budget need not.
  public Actors<M> fair(Fairness<?> first, Fairness<?>... more) {
    fairness.addAll(Stream.concat(Stream.of(first), Stream.of(more)).toList());
    return this;
  }

  /// Ends the search in the states that do not satisfy `test`. Such a state is no deadlock.
  public Actors<M> bound(Predicate<World<M>> test) {
    bounds.add(test);
    return this;
  }

  /// Declares a variable of the TLA+ spec, and computes its value. If no variable is declared, the
  /// spec must have those of [World#variables].
  public Actors<M> variable(String name, Function<World<M>, ?> value) {
    var other = specVariables.put(name, value);
    require(other == null, "two variables are named " + name, "rename one");
    return this;
  }

  /// Makes the comparison with a spec include the names and parameters of actions.
  ///
  /// @param action returns a record or an enum constant that is named after the spec's action
  public Actors<M> actions(Function<ActorEvent, ?> action) {
    specActions = action;
    return this;
  }

  Roster<M> roster() {
    return roster;
  }

  ActorBudgets budgets() {
    return budgets;
  }

  HistoryVariables histories() {
    return histories;
  }

  Link.Kind network() {
    return network;
  }

  List<Property<World<M>>> properties() {
    return List.copyOf(properties);
  }

  List<Predicate<World<M>>> bounds() {
    return List.copyOf(bounds);
  }

  List<Fairness<?>> fairness() {
    return fairness.isEmpty() ? List.of(DeclaredFairness.OF_ACTORS) : List.copyOf(fairness);
  }

  Map<String, Object> specVariables(World<M> world) {
    if (specVariables.isEmpty()) {
      return world.variables();
    }
    var values = new LinkedHashMap<String, Object>();
    specVariables.forEach((name, value) -> values.put(name, value.apply(world)));
    return values;
  }

  Optional<Function<ActorEvent, ?>> specActions() {
    return Optional.ofNullable(specActions);
  }
}
