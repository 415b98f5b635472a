package tern.harness;

import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/// The declarations of an [ActorSystem]: its actors, network, faults, properties and TLA+
/// variables. Unless declared otherwise, the network is unordered, and there are no faults. Each
/// method throws an [tern.checker.engine.InvalidProtocolException] for a declaration that makes no
/// sense.
///
/// @param <M> a message
public interface Actors<M> {
  /// Adds one actor, whose address has the given name.
  <S> ActorGroup<S> add(String name, Actor<S, M> actor);

  /// Adds a group of actors with the same behaviour, named by `name` and a number from 1.
  <S> ActorGroup<S> add(String name, int count, Actor<S, M> actor);

  /// Adds a group of actors that are interchangeable, for [Check#symmetry()] to exploit. Neither an
  /// actor nor a property may then depend on the order or the numbers of the members.
  ///
  /// Tern tests each call of a handler under every renaming, up to 2,000 calls and outcomes. It
  /// tests each property under up to 24 renamings, which are all those of four members.
  <S> ActorGroup<S> addSymmetric(String name, int count, Actor<S, M> actor);

  /// Delivers messages in any order, each once. This is the default.
  Actors<M> unordered();

  /// Delivers the messages from one actor to another in the order of sending, each once.
  Actors<M> ordered();

  /// Keeps every message in the network after its delivery, like the set of messages in many TLA+
  /// specs. A message can then arrive any number of times, in any order.
  Actors<M> persistent();

  /// Lets the network lose up to `times` messages. The budget is named `losses`.
  Actors<M> loses(int times);

  /// Lets the network duplicate up to `times` messages. The budget is named `duplicates`.
  Actors<M> duplicates(int times);

  /// Lets up to `times` actors crash for good. The budget is named `crashes`.
  ///
  /// @param groups the actors that may crash; none for all
  Actors<M> crashes(int times, ActorGroup<?>... groups);

  /// Lets actors crash and [restart][Actor#restart], up to `times` times in all. A crash cancels
  /// the actor's timers, and a message that arrives before the restart may be lost. The budget is
  /// named `restarts`.
  ///
  /// @param groups the actors that may crash; none for all
  Actors<M> restarts(int times, ActorGroup<?>... groups);

  /// Lets the timers with this name expire up to `times` times in all. Unlike a step that
  /// [spends][Actor.Context#spend], such a timeout stays fair while the budget lasts. The budget is
  /// named like `retry timeouts`.
  Actors<M> timeouts(String timer, int times);

  /// Declares a budget that all actors share, and [spend][Actor.Context#spend] one unit at a time.
  Actors<M> budget(String name, int times);

  /// Declares an invariant; see [Property#always].
  Actors<M> always(String name, Predicate<World<M>> test);

  /// Declares that `test` must be true of the worlds before and after every step; see
  /// [Property#everyStep].
  Actors<M> everyStep(String name, BiPredicate<World<M>, World<M>> test);

  /// Declares that some state must satisfy `test`; see [Property#sometimes].
  Actors<M> sometimes(String name, Predicate<World<M>> test);

  /// Declares that `test` must never stay false forever; see [Property#eventually].
  Actors<M> eventually(String name, Predicate<World<M>> test);

  /// Declares that `test` must be true at least once; see [Property#inevitably].
  Actors<M> inevitably(String name, Predicate<World<M>> test);

  /// Declares that `test` must become true and stay true; see [Property#eventuallyAlways].
  Actors<M> eventuallyAlways(String name, Predicate<World<M>> test);

  /// Declares that `goal` must follow whenever `premise` is true; see [Property#leadsTo].
  Actors<M> leadsTo(String name, Predicate<World<M>> premise, Predicate<World<M>> goal);

  /// Declares a leads-to property for each member of a group, named like `Served(client1)`.
  Actors<M> leadsTo(
      String name,
      ActorGroup<?> group,
      BiPredicate<World<M>, Address> premise,
      BiPredicate<World<M>, Address> goal);

  /// Declares that every state must have a step, unless it satisfies `isFinal`.
  Actors<M> noDeadlock(Predicate<World<M>> isFinal);

  /// Declares that every state must have a step.
  Actors<M> noDeadlock();

  /// Declares a [HistoryVariable], whose methods say which events update it.
  <H> HistoryVariable<H> history(String name, H initial);

  /// Keeps the [History] of the actors' [operations][Actor.Context#invoke] in a history variable,
  /// and declares the invariant that it is linearizable.
  Actors<M> linearizable(String name, Sequential<?, ?, ?> model);

  /// Declares a property of any kind.
  Actors<M> check(Property<World<M>> property);

  /// Declares the fairness that liveness properties assume, in place of the default. The default,
  /// `Fairness.weak().each()`, is that each delivery, timeout, restart and step of an actor's own
  /// happens if it stays enabled. Faults, optional steps and steps that spend a budget need not.
  Actors<M> fair(Fairness<?> first, Fairness<?>... more);

  /// Ends the search in the states that do not satisfy `test`. Such a state is no deadlock.
  Actors<M> bound(Predicate<World<M>> test);

  /// Declares a variable of the TLA+ spec, and computes its value. If no variable is declared, the
  /// spec must have those of [World#variables].
  Actors<M> variable(String name, Function<World<M>, ?> value);

  /// Makes the comparison with a spec include the names and parameters of actions.
  ///
  /// @param action returns a record or an enum constant that is named after the spec's action
  Actors<M> actions(Function<ActorEvent, ?> action);
}
