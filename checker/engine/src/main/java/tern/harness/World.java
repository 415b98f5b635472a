package tern.harness;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// A state of an [ActorSystem]: the state of each actor, the messages in flight, the budgets and
/// the history variables. A search evaluates a property once for each combination of the parts that
/// the property reads, so a property that reads less is faster.
///
/// @param <M> a message
public interface World<M> {
  /// Returns the state of an actor that was added alone. A crashed actor keeps its last state.
  <S> S state(ActorGroup<S> actor);

  /// Returns the state of one member of a group.
  <S> S state(ActorGroup<S> group, Address member);

  /// Returns the state of each member of a group, in order. In TLA+ this is a function.
  <S> Map<Address, S> states(ActorGroup<S> group);

  /// Returns a part of the state of each member of a group, in order.
  <S, T> Map<Address, T> states(ActorGroup<S> group, Function<? super S, T> part);

  /// Returns the states of all actors whose state is of the given type, in order. This serves a
  /// property that is written outside [ActorSystem#define], and so has no [ActorGroup].
  <S> List<S> states(Class<S> type);

  /// Returns the number of members of a group that are in the given state.
  <S> int count(ActorGroup<S> group, S state);

  /// Returns the number of members of a group whose state satisfies `test`.
  <S> int countIf(ActorGroup<S> group, Predicate<? super S> test);

  /// Whether an actor is running: it has not crashed, or has restarted since.
  boolean isUp(Address actor);

  /// Returns the names of the timers that an actor has set.
  Set<String> timers(Address actor);

  /// Returns the messages in the network, sorted by receiver and then by sender.
  List<Envelope<M>> messages();

  /// Returns the messages from one actor to another; on an ordered network, the oldest first.
  List<M> messages(Address from, Address to);

  /// Returns the number of messages in the network.
  int inFlight();

  /// Returns the network as a value for a spec. A persistent network is a set of [Envelope]s. An
  /// unordered one is a bag, which maps each envelope to its number of copies. An ordered one maps
  /// each pair `<<from, to>>` that has messages to the sequence of these messages.
  Object network();

  /// Returns the units that are left of a budget.
  int left(String budget);

  /// Returns a copy of the history, which is empty without [Actors#linearizable].
  History<Object, Object> history();

  /// Returns the value of a history variable.
  <H> H history(HistoryVariable<H> variable);

  /// Returns the whole state as variables, as trace files and `tern find` name them. Each actor or
  /// group is a variable, and so are the [#network] and each [HistoryVariable]. The variables
  /// `timers`, `crashed`, `restarting`, `spent`, `history` and `pending` exist if the system
  /// declares such a thing.
  Map<String, Object> variables();
}
