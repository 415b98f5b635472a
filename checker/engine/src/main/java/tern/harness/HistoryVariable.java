package tern.harness;

import java.util.function.BiFunction;

/// A part of the state of an [ActorSystem] that remembers the past for the sake of properties. No
/// actor can read it. It is updated within the step that it observes, so it adds no steps, but it
/// does add states: keep in it only as much as a property needs.
///
/// ```java
/// var granted =
///     system
///         .history("granted", Set.<Address>of())
///         .onSend(Grant.class, (all, grant) -> Copy.with(all, grant.to()));
/// system.always("OneWinner", world -> world.history(granted).size() <= 1);
/// ```
///
/// Each update must be pure, and return an immutable value. Within a step, the variable sees the
/// received message, then the handler's messages and records in order, and then the new state.
///
/// Only `onRecord` needs a change to the actors. An ignored message does not count as received.
///
/// @param <H> the variable's value
public interface HistoryVariable<H> {
  /// An update of a history variable by a change of an actor's state.
  @FunctionalInterface
  interface Change<H, S> {
    /// Returns the variable's next value.
    H apply(H history, Address actor, S before, S after);
  }

  /// Updates the variable when an actor [records][Actor.Context#record] a value of the given type.
  <T> HistoryVariable<H> onRecord(Class<T> type, BiFunction<H, T, H> update);

  /// Updates the variable when an actor sends a message of the given type.
  <T> HistoryVariable<H> onSend(Class<T> type, BiFunction<H, Envelope<T>, H> update);

  /// Updates the variable when an actor receives a message of the given type, and does not
  /// [ignore][Actor.Context#ignore] it.
  <T> HistoryVariable<H> onReceive(Class<T> type, BiFunction<H, Envelope<T>, H> update);

  /// Updates the variable when a step changes the state of a member of `group`. An initial state is
  /// no change.
  <S> HistoryVariable<H> onChange(ActorGroup<S> group, Change<H, S> update);
}
