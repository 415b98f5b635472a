package tern.engine.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.engine.history.HistoryValue;
import tern.harness.HistoryVariable;
import tern.harness.Sequential;

/// The [HistoryVariable]s of an `ActorSystem`. Each has a node, after those of the actors. One of
/// them may hold the actors' operations, whose linearizability is checked.
public final class HistoryVariables {
  private final Roster<?> roster;
  private final List<HistoryNode<?>> variables = new ArrayList<>();
  private final List<Sequential<?, Object, Object>> models = new ArrayList<>();

  /// The variable that holds the operations, or null if there are no `models`.
  private @Nullable HistoryNode<HistoryValue> operations;

  HistoryVariables(Roster<?> roster) {
    this.roster = roster;
  }

  <H> HistoryNode<H> add(String name, H initial) {
    var variable = new HistoryNode<>(name, initial, variables.size());
    variables.add(variable);
    return variable;
  }

  /// Adds a model against which the operations are checked. The first also adds their variable.
  void addModel(Sequential<?, Object, Object> model) {
    models.add(model);
    if (operations == null) {
      operations =
          add("history", HistoryValue.EMPTY)
              .on(
                  HistoryValue.Note.class::isInstance,
                  (history, note) -> history.with((HistoryValue.Note) note));
    }
  }

  List<HistoryNode<?>> all() {
    return variables;
  }

  List<Sequential<?, Object, Object>> models() {
    return models;
  }

  public boolean recordsOperations() {
    return operations != null;
  }

  /// Returns the variable that holds the operations, if they are recorded.
  Optional<HistoryNode<HistoryValue>> operations() {
    return Optional.ofNullable(operations);
  }

  boolean hasVariable(String name) {
    return variables.stream().anyMatch(it -> it.name.equals(name));
  }

  int nodeOf(HistoryVariable<?> variable) {
    return roster.size() + ((HistoryNode<?>) variable).index;
  }

  public HistoryNode<?> atNode(int node) {
    return variables.get(node - roster.size());
  }

  /// Returns the effects that pass a note to each variable that observes it.
  public <M> List<Effect<M>> notifying(Object note) {
    return variables.stream()
        .filter(it -> it.observes(note))
        .<Effect<M>>map(it -> new Effect.Tell<>(nodeOf(it), note))
        .toList();
  }
}
