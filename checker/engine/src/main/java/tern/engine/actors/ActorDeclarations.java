package tern.engine.actors;

import static tern.engine.system.Mistakes.require;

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
import tern.engine.actors.ActorState.Status;
import tern.engine.declare.DeclaredFairness;
import tern.engine.system.Mistakes;
import tern.engine.text.Text;
import tern.harness.Actor;
import tern.harness.ActorEvent;
import tern.harness.ActorGroup;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Fairness;
import tern.harness.HistoryVariable;
import tern.harness.Property;
import tern.harness.Sequential;
import tern.harness.World;

/// The [Actors] of one system, as its `define` has declared them.
public final class ActorDeclarations<M> implements Actors<M> {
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

  ActorDeclarations() {}

  @Override
  public <S> ActorGroup<S> add(String name, Actor<S, M> actor) {
    var members = addActors(name, IntStream.of(Address.ALONE), actor);
    return roster.addGroup(new ActorGroup<>(name, members, /* symmetric= */ false));
  }

  @Override
  public <S> ActorGroup<S> add(String name, int count, Actor<S, M> actor) {
    var members = addActors(name, indices(name, count), actor);
    return roster.addGroup(new ActorGroup<>(name, members, /* symmetric= */ false));
  }

  @Override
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

  @Override
  public Actors<M> unordered() {
    network = Link.Kind.BAG;
    return this;
  }

  @Override
  public Actors<M> ordered() {
    network = Link.Kind.FIFO;
    return this;
  }

  @Override
  public Actors<M> persistent() {
    network = Link.Kind.SET;
    return this;
  }

  @Override
  public Actors<M> loses(int times) {
    return budget(ActorBudgets.LOSSES, times);
  }

  @Override
  public Actors<M> duplicates(int times) {
    return budget(ActorBudgets.DUPLICATES, times);
  }

  @Override
  public Actors<M> crashes(int times, ActorGroup<?>... groups) {
    budgets.addCrashes("crashes", times, Status.CRASHED, List.of(groups));
    return this;
  }

  @Override
  public Actors<M> restarts(int times, ActorGroup<?>... groups) {
    budgets.addCrashes("restarts", times, Status.RESTARTING, List.of(groups));
    return this;
  }

  @Override
  public Actors<M> timeouts(String timer, int times) {
    budgets.addTimeouts(timer, times);
    return this;
  }

  @Override
  public Actors<M> budget(String name, int times) {
    budgets.add(name, times);
    return this;
  }

  @Override
  public Actors<M> always(String name, Predicate<World<M>> test) {
    return check(Property.always(name, test));
  }

  @Override
  public Actors<M> everyStep(String name, BiPredicate<World<M>, World<M>> test) {
    return check(Property.everyStep(name, test));
  }

  @Override
  public Actors<M> sometimes(String name, Predicate<World<M>> test) {
    return check(Property.sometimes(name, test));
  }

  @Override
  public Actors<M> eventually(String name, Predicate<World<M>> test) {
    return check(Property.eventually(name, test));
  }

  @Override
  public Actors<M> inevitably(String name, Predicate<World<M>> test) {
    return check(Property.inevitably(name, test));
  }

  @Override
  public Actors<M> eventuallyAlways(String name, Predicate<World<M>> test) {
    return check(Property.eventuallyAlways(name, test));
  }

  @Override
  public Actors<M> leadsTo(String name, Predicate<World<M>> premise, Predicate<World<M>> goal) {
    return check(Property.leadsTo(name, premise, goal));
  }

  @Override
  public Actors<M> leadsTo(
      String name,
      ActorGroup<?> group,
      BiPredicate<World<M>, Address> premise,
      BiPredicate<World<M>, Address> goal) {
    properties.addAll(Property.leadsTo(name, group.members(), premise, goal));
    return this;
  }

  @Override
  public Actors<M> noDeadlock(Predicate<World<M>> isFinal) {
    return check(Property.noDeadlock(isFinal));
  }

  @Override
  public Actors<M> noDeadlock() {
    return check(Property.noDeadlock());
  }

  @Override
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

  @Override
  @SuppressWarnings("unchecked") // an operation of another type throws, which is a violation
  public Actors<M> linearizable(String name, Sequential<?, ?, ?> model) {
    var untyped = (Sequential<?, Object, Object>) model;
    histories.addModel(untyped);
    return always(name, world -> world.history().isLinearizable(untyped));
  }

  @Override
  public Actors<M> check(Property<World<M>> property) {
    properties.add(property);
    return this;
  }

  @Override
  public Actors<M> fair(Fairness<?> first, Fairness<?>... more) {
    fairness.addAll(Stream.concat(Stream.of(first), Stream.of(more)).toList());
    return this;
  }

  @Override
  public Actors<M> bound(Predicate<World<M>> test) {
    bounds.add(test);
    return this;
  }

  @Override
  public Actors<M> variable(String name, Function<World<M>, ?> value) {
    var other = specVariables.put(name, value);
    require(other == null, "two variables are named " + name, "rename one");
    return this;
  }

  @Override
  public Actors<M> actions(Function<ActorEvent, ?> action) {
    specActions = action;
    return this;
  }

  public Roster<M> roster() {
    return roster;
  }

  public ActorBudgets budgets() {
    return budgets;
  }

  public HistoryVariables histories() {
    return histories;
  }

  public Link.Kind network() {
    return network;
  }

  public List<Property<World<M>>> properties() {
    return List.copyOf(properties);
  }

  public List<Predicate<World<M>>> bounds() {
    return List.copyOf(bounds);
  }

  public List<Fairness<?>> fairness() {
    return fairness.isEmpty() ? List.of(DeclaredFairness.OF_ACTORS) : List.copyOf(fairness);
  }

  public Map<String, Object> specVariables(World<M> world) {
    if (specVariables.isEmpty()) {
      return world.variables();
    }
    var values = new LinkedHashMap<String, Object>();
    specVariables.forEach((name, value) -> values.put(name, value.apply(world)));
    return values;
  }

  public Optional<Function<ActorEvent, ?>> specActions() {
    return Optional.ofNullable(specActions);
  }
}
