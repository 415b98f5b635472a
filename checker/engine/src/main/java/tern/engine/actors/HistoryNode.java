package tern.engine.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import tern.engine.system.Mistakes;
import tern.harness.ActorGroup;
import tern.harness.Address;
import tern.harness.Envelope;
import tern.harness.HistoryVariable;

/// A [HistoryVariable] as a node of its own, which actors tell of their events.
public final class HistoryNode<H> implements HistoryVariable<H> {
  public final String name;
  final H initial;

  /// The variable's position among those of its system.
  final int index;

  private final List<Rule<H>> rules = new ArrayList<>();

  private record Rule<H>(Predicate<Object> selects, BiFunction<H, Object, H> update) {}

  /// An event within a step, as a note to the node of a variable that observes it.
  public sealed interface Observation {}

  record Recorded(Object value) implements Observation {}

  record Sent(Envelope<?> mail) implements Observation {}

  public record Received(Envelope<?> mail) implements Observation {}

  record Changed(Address actor, Object before, Object after) implements Observation {}

  HistoryNode(String name, H initial, int index) {
    this.name = name;
    this.initial = initial;
    this.index = index;
  }

  @Override
  public <T> HistoryVariable<H> onRecord(Class<T> type, BiFunction<H, T, H> update) {
    return on(
        note -> note instanceof Recorded it && type.isInstance(it.value),
        (history, note) -> update.apply(history, type.cast(((Recorded) note).value)));
  }

  @Override
  @SuppressWarnings("unchecked") // the rule selects messages of that type
  public <T> HistoryVariable<H> onSend(Class<T> type, BiFunction<H, Envelope<T>, H> update) {
    return on(
        note -> note instanceof Sent it && type.isInstance(it.mail.message()),
        (history, note) -> update.apply(history, (Envelope<T>) ((Sent) note).mail));
  }

  @Override
  @SuppressWarnings("unchecked") // the rule selects messages of that type
  public <T> HistoryVariable<H> onReceive(Class<T> type, BiFunction<H, Envelope<T>, H> update) {
    return on(
        note -> note instanceof Received it && type.isInstance(it.mail.message()),
        (history, note) -> update.apply(history, (Envelope<T>) ((Received) note).mail));
  }

  @Override
  @SuppressWarnings("unchecked") // the members of a group have its type of state
  public <S> HistoryVariable<H> onChange(ActorGroup<S> group, Change<H, S> update) {
    return on(
        note -> note instanceof Changed it && it.actor.group().equals(group.name()),
        (history, note) -> {
          var it = (Changed) note;
          return update.apply(history, it.actor, (S) it.before, (S) it.after);
        });
  }

  HistoryNode<H> on(Predicate<Object> selects, BiFunction<H, Object, H> update) {
    rules.add(new Rule<>(selects, update));
    return this;
  }

  boolean observes(Object note) {
    return rules.stream().anyMatch(it -> it.selects.test(note));
  }

  /// Returns the value of the variable's node after a note.
  @SuppressWarnings("unchecked")
  public // the node holds only values of this variable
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
