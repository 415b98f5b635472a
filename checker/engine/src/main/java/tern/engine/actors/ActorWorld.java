package tern.engine.actors;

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
import tern.engine.actors.ActorState.Status;
import tern.engine.history.HistoryValue;
import tern.engine.report.ValueFormat;
import tern.engine.system.Mistakes;
import tern.harness.ActorGroup;
import tern.harness.Address;
import tern.harness.Envelope;
import tern.harness.History;
import tern.harness.HistoryVariable;
import tern.harness.World;

/// A [World] as the values of nodes, links and budgets that the engine stores.
public final class ActorWorld<M> implements World<M> {
  private final transient ActorDeclarations<M> actors;

  /// The value of each actor, followed by that of each history variable.
  public final List<ActorState> nodes;

  /// The inbox of each actor.
  public final List<List<Envelope<M>>> links;

  /// The units that are left of each budget.
  public final List<Integer> unspent;

  /// Creates a world without reading the lists, as the engine records which elements are read.
  public ActorWorld(
      ActorDeclarations<M> actors,
      List<ActorState> nodes,
      List<List<Envelope<M>>> links,
      List<Integer> unspent) {
    this.actors = actors;
    this.nodes = nodes;
    this.links = links;
    this.unspent = unspent;
  }

  /// Returns a world as its only implementation.
  static <M> ActorWorld<M> of(World<M> world) {
    return (ActorWorld<M>) world;
  }

  public ActorDeclarations<M> actors() {
    return actors;
  }

  /// Returns this world with other inboxes and budgets.
  public ActorWorld<M> with(List<List<Envelope<M>>> otherLinks, List<Integer> otherUnspent) {
    return new ActorWorld<>(actors, nodes, otherLinks, otherUnspent);
  }

  @Override
  public <S> S state(ActorGroup<S> actor) {
    return state(actor, actor.address());
  }

  @Override
  @SuppressWarnings("unchecked") // the members of a group have its type of state
  public <S> S state(ActorGroup<S> group, Address member) {
    var state = node(member).state();
    if (!member.group().equals(group.name())) {
      throw Mistakes.withoutRemedy(member + " is not in the group " + group.name());
    }
    return (S) state;
  }

  @Override
  public <S> Map<Address, S> states(ActorGroup<S> group) {
    return states(group, state -> state);
  }

  @Override
  public <S, T> Map<Address, T> states(ActorGroup<S> group, Function<? super S, T> part) {
    var states = new LinkedHashMap<Address, T>();
    group.members().forEach(it -> states.put(it, part.apply(state(group, it))));
    return Collections.unmodifiableMap(states);
  }

  @Override
  public <S> List<S> states(Class<S> type) {
    var states = new ArrayList<S>();
    for (var address : actors.roster().addresses()) {
      var state = node(address).state();
      if (type.isInstance(state)) {
        states.add(type.cast(state));
      }
    }
    return Collections.unmodifiableList(states);
  }

  @Override
  public <S> int count(ActorGroup<S> group, S state) {
    return countIf(group, state::equals);
  }

  @Override
  public <S> int countIf(ActorGroup<S> group, Predicate<? super S> test) {
    int count = 0;
    for (var member : group.members()) {
      count += test.test(state(group, member)) ? 1 : 0;
    }
    return count;
  }

  @Override
  public boolean isUp(Address actor) {
    return node(actor).status() == Status.UP;
  }

  @Override
  public Set<String> timers(Address actor) {
    return node(actor).timers();
  }

  public ActorState node(Address actor) {
    if (!actors.roster().contains(actor)) {
      throw Mistakes.withoutRemedy("no actor has the address " + actor);
    }
    return nodes.get(actor.node());
  }

  @Override
  public List<Envelope<M>> messages() {
    var messages = new ArrayList<Envelope<M>>();
    for (var inbox : links) {
      if (!inbox.isEmpty()) {
        messages.addAll(inbox);
      }
    }
    return Collections.unmodifiableList(messages);
  }

  @Override
  public List<M> messages(Address from, Address to) {
    var inbox = links.get(to.node()).stream();
    return inbox.filter(it -> it.from().equals(from)).map(Envelope::message).toList();
  }

  @Override
  public int inFlight() {
    return links.stream().mapToInt(List::size).sum();
  }

  @Override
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

  @Override
  public int left(String budget) {
    return unspent.get(actors.budgets().indexOf(budget));
  }

  @Override
  public History<Object, Object> history() {
    return operations().toHistory();
  }

  @Override
  @SuppressWarnings("unchecked") // the node holds only values of this variable
  public <H> H history(HistoryVariable<H> variable) {
    return (H) nodes.get(actors.histories().nodeOf(variable)).state();
  }

  /// Whether the system records a history, and no operation in it has completed.
  public boolean lacksResults() {
    return actors.histories().recordsOperations()
        && history().calls().stream().noneMatch(History.Call::isComplete);
  }

  /// Returns the operations that the actors have invoked, and their results.
  HistoryValue operations() {
    return actors.histories().operations().map(this::history).orElse(HistoryValue.EMPTY);
  }

  /// Returns a drawing of the history if it is not linearizable.
  public Optional<String> historyFailure() {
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

  @Override
  public Map<String, Object> variables() {
    return WorldVariables.of(this, actors);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ActorWorld<?> world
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
