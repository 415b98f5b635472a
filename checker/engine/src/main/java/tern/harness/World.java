package tern.harness;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static java.util.stream.Collectors.toUnmodifiableList;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.reflect.PerClass;
import tern.harness.ActorState.Status;

/// A state of an [ActorSystem]: the state of each actor, the messages in flight, the budgets and
/// the history variables. A search evaluates a property once for each combination of the parts that
/// the property reads, so a property that reads less is faster.
///
/// @param <M> a message
public final class World<M> {
  /// Whether a class of actors overrides [Actor#timeout], and so may have timers.
  private static final ClassValue<Boolean> HANDLES_TIMERS =
      PerClass.of(type ->
          Stream.of(type.getMethods())
              .anyMatch(it ->
                  it.getName().equals("timeout")
                      && it.getParameterCount() == 3
                      && it.getDeclaringClass() != Actor.class));

  private final transient Actors<M> actors;
  final List<ActorState> nodes;
  final List<List<Envelope<M>>> links;
  final List<Integer> purse;

  /// Creates a world without reading the lists, as the engine records which elements are read.
  World(
      Actors<M> actors,
      List<ActorState> nodes,
      List<List<Envelope<M>>> links,
      List<Integer> purse) {
    this.actors = actors;
    this.nodes = nodes;
    this.links = links;
    this.purse = purse;
  }

  /// Returns the state of an actor that was added alone. A crashed actor keeps its last state.
  public <S> S state(ActorGroup<S> actor) {
    return state(actor, actor.address());
  }

  /// Returns the state of one member of a group.
  @SuppressWarnings("unchecked") // the members of a group have its type of state
  public <S> S state(ActorGroup<S> group, Address member) {
    var state = node(member).state();
    if (!member.group().equals(group.name())) {
      throw new InvalidProtocolException(member + " is not in the group " + group.name(), "");
    }
    return (S) state;
  }

  /// Returns the state of each member of a group, in order. In TLA+ this is a function.
  public <S> Map<Address, S> states(ActorGroup<S> group) {
    return states(group, state -> state);
  }

  /// Returns a part of the state of each member of a group, in order.
  public <S, T> Map<Address, T> states(ActorGroup<S> group, Function<? super S, T> part) {
    var states = new LinkedHashMap<Address, T>();
    group.members().forEach(it -> states.put(it, part.apply(state(group, it))));
    return Collections.unmodifiableMap(states);
  }

  /// Returns the states of all actors whose state is of the given type, in order. This serves a
  /// property that is written outside [ActorSystem#define], and so has no [ActorGroup].
  public <S> List<S> states(Class<S> type) {
    var states = actors.addresses.stream().map(it -> node(it).state());
    return states.filter(type::isInstance).map(type::cast).toList();
  }

  /// Returns the number of members of a group that are in the given state.
  public <S> int count(ActorGroup<S> group, S state) {
    return countIf(group, state::equals);
  }

  /// Returns the number of members of a group whose state satisfies `test`.
  public <S> int countIf(ActorGroup<S> group, Predicate<? super S> test) {
    int count = 0;
    for (var member : group.members()) {
      count += test.test(state(group, member)) ? 1 : 0;
    }
    return count;
  }

  /// Whether an actor is running: it has not crashed, or has restarted since.
  public boolean isUp(Address actor) {
    return node(actor).status() == Status.UP;
  }

  /// Returns the names of the timers that an actor has set.
  public Set<String> timers(Address actor) {
    return node(actor).timers();
  }

  private ActorState node(Address actor) {
    if (!actors.has(actor)) {
      throw new InvalidProtocolException("no actor has the address " + actor, "");
    }
    return nodes.get(actor.node());
  }

  /// Returns the messages in the network, sorted by receiver and then by sender.
  public List<Envelope<M>> messages() {
    var messages = new ArrayList<Envelope<M>>();
    for (var inbox : links) {
      if (!inbox.isEmpty()) {
        messages.addAll(inbox);
      }
    }
    return Collections.unmodifiableList(messages);
  }

  /// Returns the messages from one actor to another; on an ordered network, the oldest first.
  public List<M> messages(Address from, Address to) {
    var inbox = links.get(to.node()).stream();
    return inbox.filter(it -> it.from().equals(from)).map(Envelope::message).toList();
  }

  /// Returns the number of messages in the network.
  public int inFlight() {
    return links.stream().mapToInt(List::size).sum();
  }

  /// Returns the network as a value for a spec. A persistent network is a set of [Envelope]s. An
  /// unordered one is a bag, which maps each envelope to its number of copies. An ordered one maps
  /// each pair `<<from, to>>` that has messages to the sequence of these messages.
  public Object network() {
    var all = messages().stream();
    return switch (actors.network) {
      case SET -> all.collect(toSet());
      case BAG -> all.collect(toMap(it -> it, it -> 1, Integer::sum));
      case FIFO ->
          all.collect(
              groupingBy(
                  it -> List.of(it.from(), it.to()),
                  mapping(Envelope::message, toUnmodifiableList())));
    };
  }

  /// Returns the units that are left of a budget.
  public int left(String budget) {
    return purse.get(actors.budget(budget));
  }

  /// Returns a copy of the history, which is empty without [Actors#linearizable].
  public History<Object, Object> history() {
    return rounds().history();
  }

  /// Returns the value of a history variable.
  @SuppressWarnings("unchecked") // the node holds only values of this variable
  public <H> H history(HistoryVariable<H> variable) {
    return (H) nodes.get(actors.addresses.size() + variable.index).state();
  }

  /// Whether the system records a history, and no operation in it has completed.
  boolean lacksResults() {
    return !actors.models.isEmpty()
        && history().calls().stream().noneMatch(History.Call::isComplete);
  }

  private HistoryValue rounds() {
    return actors.operations == null ? HistoryValue.EMPTY : history(actors.operations);
  }

  /// Returns the history as a drawing if it is not linearizable, or else an empty string.
  String historyFailure() {
    var history = history();
    try {
      var failed = actors.models.stream().filter(it -> !history.isLinearizable(it));
      return failed.findFirst().map(history::describe).orElse("");
    } catch (RuntimeException | AssertionError ignored) {
      return history.toString(); // the property that throws is reported as a violation
    }
  }

  /// Returns the whole state as variables, as trace files and `tern find` name them. Each actor or
  /// group is a variable, and so are the [#network] and each [HistoryVariable]. The variables
  /// `timers`, `crashed`, `restarting`, `spent`, `history` and `pending` exist if the system
  /// declares such a thing.
  public Map<String, Object> variables() {
    var variables = new LinkedHashMap<String, Object>();
    for (var group : actors.groups.values()) {
      boolean alone = group.members().size() == 1 && group.address().index() == 0;
      variables.put(group.name(), alone ? state(group) : states(group));
    }
    variables.put("network", network());
    if (actors.behaviours.stream().anyMatch(it -> HANDLES_TIMERS.get(it.getClass()))) {
      variables.put("timers", actors.addresses.stream().collect(toMap(it -> it, this::timers)));
    }
    for (var crashes : actors.crashes) {
      var name = crashes.status() == Status.CRASHED ? "crashed" : "restarting";
      variables.put(name, actorsThat(it -> it.status() == crashes.status()));
    }
    if (!purse.isEmpty()) {
      // Unlike the units left, the units spent compare between systems with different budgets.
      var budgets = actors.budgets.entrySet().stream();
      variables.put(
          "spent",
          budgets.collect(toMap(Map.Entry::getKey, it -> it.getValue() - left(it.getKey()))));
    }
    actors.histories.forEach(it -> variables.put(it.name, history(it)));
    if (!actors.models.isEmpty()) {
      variables.put("history", rounds().rounds());
      variables.put("pending", actorsThat(ActorState::pending));
    }
    return variables;
  }

  private Set<Address> actorsThat(Predicate<ActorState> test) {
    return actors.addresses.stream().filter(it -> test.test(node(it))).collect(toSet());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof World<?> world
        && nodes.equals(world.nodes)
        && links.equals(world.links)
        && purse.equals(world.purse);
  }

  @Override
  public int hashCode() {
    return Objects.hash(nodes, links, purse);
  }

  @Override
  public String toString() {
    return variables().entrySet().stream()
        .map(it -> it.getKey() + ": " + ValueFormat.text(it.getValue()))
        .collect(joining(", "));
  }
}
