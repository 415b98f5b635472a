package tern.tla.translate;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.harness.SpecMapping;

/// Translates a user's protocol during one comparison: first with the user's [Mapping], then by
/// name, with each record written as the spec writes it. Not thread-safe.
public final class ClassTranslation<S, E> implements Translation<S, E> {
  private final ByName<Object, Object> names = ByName.strictInferring();
  private final ByName<Object, Object> labels = ByName.total();
  private final Mapping<S, E> mapping;
  private Supplier<List<TraceStep>> samples = List::of;

  /// The functions that a user has given.
  ///
  /// @param variables returns the spec's variables as a record, a map or a TLA+ value
  /// @param actions returns the spec's action as a record, an enum constant or an [ActionCall];
  ///   null if steps are compared without their names
  public record Mapping<S, E>(Function<S, ?> variables, @Nullable Function<E, ?> actions) {
    /// Returns the mapping that a protocol declares, or else the identity.
    @SuppressWarnings("unchecked") // a protocol maps its own types
    public static <S, E> Mapping<S, E> of(NodeSystem<S, ?, ?, E> protocol) {
      if (protocol instanceof SpecMapping<?, ?> declared) {
        var own = (SpecMapping<S, E>) declared;
        return new Mapping<>(own::specVariables, own.specActions().orElse(null));
      }
      return new Mapping<>(state -> state, event -> event);
    }
  }

  public ClassTranslation(Mapping<S, E> mapping) {
    this.mapping = mapping;
  }

  /// Sets the spec's steps that correspond to the states and events to be translated next.
  public void expect(Supplier<List<TraceStep>> steps) {
    samples = steps;
  }

  @Override
  public Value state(S state) {
    return state(state, () -> samples.get().stream().map(TraceStep::state));
  }

  /// Translates a state, whose records are written as in these states of the spec.
  public Value state(S state, SpecSamples states) {
    var variables = mapping.variables().apply(state);
    return variables instanceof Value value ? value : names.state(variables, states);
  }

  @Override
  public ActionCall action(E event) {
    var actions = mapping.actions();
    if (actions == null) {
      return label(event);
    }
    var action = actions.apply(event);
    return action instanceof ActionCall call ? call : names.action(action, this::calls);
  }

  private Stream<ActionCall> calls() {
    return samples.get().stream()
        .flatMap(step ->
            Stream.concat(
                Stream.of(step.action()),
                step.chains().stream().flatMap(chain -> chain.calls().stream())));
  }

  /// Returns the name of an event that is only shown, and so may be of any type.
  private ActionCall label(@Nullable Object event) {
    var text = String.valueOf(event);
    return event instanceof Record && text.startsWith(event.getClass().getSimpleName() + "[")
        ? labels.action(event)
        : new ActionCall(text, List.of());
  }

  /// Returns an example of each record class that the spec writes in its own way.
  public List<String> inferred() {
    return names.inferred();
  }
}
