package tern.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import tern.checker.engine.Internal;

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
public final class HistoryVariable<H> {
  final String name;
  final H initial;

  /// The variable's position among those of its system.
  final int index;

  private final List<Rule<H>> rules = new ArrayList<>();

  private record Rule<H>(Predicate<Object> selects, BiFunction<H, Object, H> update) {}

  /// An update of a history variable by a change of an actor's state.
  @FunctionalInterface
  public interface Change<H, S> {
    /// Returns the variable's next value.
    H apply(H history, Address actor, S before, S after);
  }

  /// An event within a step, as a note to the node of a variable that observes it.
  @Internal
  public sealed interface Observation {}

  record Recorded(Object value) implements Observation {}

  record Sent(Envelope<?> mail) implements Observation {}

  record Received(Envelope<?> mail) implements Observation {}

  record Changed(Address actor, Object before, Object after) implements Observation {}

  HistoryVariable(String name, H initial, int index) {
    this.name = name;
    this.initial = initial;
    this.index = index;
  }

  /// Updates the variable when an actor [records][Actor.Context#record] a value of the given type.
  public <T> HistoryVariable<H> onRecord(Class<T> type, BiFunction<H, T, H> update) {
    return on(
        note -> note instanceof Recorded it && type.isInstance(it.value),
        (history, note) -> update.apply(history, type.cast(((Recorded) note).value)));
  }

  /// Updates the variable when an actor sends a message of the given type.
  @SuppressWarnings("unchecked") // the rule selects messages of that type
  public <T> HistoryVariable<H> onSend(Class<T> type, BiFunction<H, Envelope<T>, H> update) {
    return on(
        note -> note instanceof Sent it && type.isInstance(it.mail.message()),
        (history, note) -> update.apply(history, (Envelope<T>) ((Sent) note).mail));
  }

  /// Updates the variable when an actor receives a message of the given type, and does not
  /// [ignore][Actor.Context#ignore] it.
  @SuppressWarnings("unchecked") // the rule selects messages of that type
  public <T> HistoryVariable<H> onReceive(Class<T> type, BiFunction<H, Envelope<T>, H> update) {
    return on(
        note -> note instanceof Received it && type.isInstance(it.mail.message()),
        (history, note) -> update.apply(history, (Envelope<T>) ((Received) note).mail));
  }

  /// Updates the variable when a step changes the state of a member of `group`. An initial state is
  /// no change.
  @SuppressWarnings("unchecked") // the members of a group have its type of state
  public <S> HistoryVariable<H> onChange(ActorGroup<S> group, Change<H, S> update) {
    return on(
        note -> note instanceof Changed it && it.actor.group().equals(group.name()),
        (history, note) -> {
          var it = (Changed) note;
          return update.apply(history, it.actor, (S) it.before, (S) it.after);
        });
  }

  HistoryVariable<H> on(Predicate<Object> selects, BiFunction<H, Object, H> update) {
    rules.add(new Rule<>(selects, update));
    return this;
  }

  boolean observes(Object note) {
    return rules.stream().anyMatch(it -> it.selects.test(note));
  }

  /// Returns the value of the variable's node after a note.
  @SuppressWarnings("unchecked") // the node holds only values of this variable
  ActorState after(ActorState node, Object note) {
    var value = (H) node.state();
    for (var rule : rules) {
      if (rule.selects.test(note)) {
        value = rule.update.apply(value, note);
      }
      if (value == null) {
        throw Mistakes.withoutRemedy("the history variable " + name + " becomes null");
      }
    }
    return ActorState.of(value);
  }
}
