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
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.harness.ActorState.Status;

/// A state of an [ActorSystem]: the state of each actor, the messages in flight, the budgets and
/// the history variables. A search evaluates a property once for each combination of the parts that
/// the property reads, so a property that reads less is faster.
///
/// @param <M> a message
public final class World<M> {
  private final transient Actors<M> actors;

  /// The value of each actor, followed by that of each history variable.
  final List<ActorState> nodes;

  /// The inbox of each actor.
  final List<List<Envelope<M>>> links;

  /// The units that are left of each budget.
  final List<Integer> unspent;

  /// Creates a world without reading the lists, as the engine records which elements are read.
  World(
      Actors<M> actors,
      List<ActorState> nodes,
      List<List<Envelope<M>>> links,
      List<Integer> unspent) {
    this.actors = actors;
    this.nodes = nodes;
    this.links = links;
    this.unspent = unspent;
  }

  Actors<M> actors() {
    return actors;
  }

  /// Returns this world with other inboxes and budgets.
  World<M> with(List<List<Envelope<M>>> otherLinks, List<Integer> otherUnspent) {
    return new World<>(actors, nodes, otherLinks, otherUnspent);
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
      throw Mistakes.withoutRemedy(member + " is not in the group " + group.name());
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
    var states = actors.roster().addresses().stream().map(it -> node(it).state());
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

  ActorState node(Address actor) {
    if (!actors.roster().contains(actor)) {
      throw Mistakes.withoutRemedy("no actor has the address " + actor);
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
    return switch (actors.network()) {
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
    return unspent.get(actors.budgets().indexOf(budget));
  }

  /// Returns a copy of the history, which is empty without [Actors#linearizable].
  public History<Object, Object> history() {
    return operations().toHistory();
  }

  /// Returns the value of a history variable.
  @SuppressWarnings("unchecked") // the node holds only values of this variable
  public <H> H history(HistoryVariable<H> variable) {
    return (H) nodes.get(actors.histories().nodeOf(variable)).state();
  }

  /// Whether the system records a history, and no operation in it has completed.
  boolean lacksResults() {
    return actors.histories().recordsOperations()
        && history().calls().stream().noneMatch(History.Call::isComplete);
  }

  /// Returns the operations that the actors have invoked, and their results.
  HistoryValue operations() {
    return actors.histories().operations().map(this::history).orElse(HistoryValue.EMPTY);
  }

  /// Returns a drawing of the history if it is not linearizable.
  Optional<String> historyFailure() {
    var history = history();
    try {
      return actors.histories().models().stream()
          .filter(model -> !history.isLinearizable(model))
          .findFirst()
          .map(history::describe);
    } catch (RuntimeException | AssertionError ignored) {
      return Optional.of(history.toString()); // the property that throws is reported as a violation
    }
  }

  /// Returns the whole state as variables, as trace files and `tern find` name them. Each actor or
  /// group is a variable, and so are the [#network] and each [HistoryVariable]. The variables
  /// `timers`, `crashed`, `restarting`, `spent`, `history` and `pending` exist if the system
  /// declares such a thing.
  public Map<String, Object> variables() {
    return WorldVariables.of(this, actors);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof World<?> world
        && nodes.equals(world.nodes)
        && links.equals(world.links)
        && unspent.equals(world.unspent);
  }

  @Override
  public int hashCode() {
    return Objects.hash(nodes, links, unspent);
  }

  @Override
  public String toString() {
    return variables().entrySet().stream()
        .map(it -> it.getKey() + ": " + ValueFormat.text(it.getValue()))
        .collect(joining(", "));
  }
}
