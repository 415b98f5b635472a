package tern.spec;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Choice;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.tla.log.PartialValue;
import tern.tla.trace.Fields;
import tern.tla.trace.NamedCall;

/// A step that a text or a trace file records, of which the action or the state may be missing.
///
/// @param place the step's position, for an error message
/// @param call the action with some leading parameters; null if it is unknown
/// @param state some variables of the next state
/// @param inTlcJson whether the state is in TLC's JSON, which has lists for sets and strings for
///   keys
record WantedStep(String place, @Nullable NamedCall call, Value state, boolean inTlcJson) {
  /// The record without variables, which every state matches.
  static final Value ANY_STATE = Value.tuple();

  static WantedStep of(String place, ActionCall call, Value state) {
    return new WantedStep(place, named(call), state, /* inTlcJson= */ false);
  }

  /// Returns a step whose action is unknown.
  static WantedStep ofState(String place, Value state) {
    return new WantedStep(place, /* call= */ null, state, /* inTlcJson= */ false);
  }

  boolean matches(Edge edge) {
    return (call == null
            || edge.step.calls().stream()
                .anyMatch(it -> names(it) || namesWithChoices(it, edge.step.choicesOf(it.name()))))
        && reaches(edge.to);
  }

  /// Whether the step has the action and the inputs of `other`, followed by some of its choices.
  private boolean namesWithChoices(ActionCall other, List<Choice> choices) {
    if (call == null || !call.action().equals(other.name())) {
      return false;
    }
    var given = positional(call).parameters();
    var own = other.parameters();
    // The null of a driver's parameter stands for a value that the step does not choose.
    var chosen = Stream.concat(choices.stream().map(Choice::value), Stream.of(ValueJson.NULL));
    var allowed = chosen.toList();
    return IntStream.of(own.size(), own.size() - 1) // the last parameter may be a result
        .filter(inputs -> inputs >= 0 && inputs < given.size())
        .anyMatch(inputs ->
            given.subList(0, inputs).equals(own.subList(0, inputs))
                && allowed.containsAll(given.subList(inputs, given.size())));
  }

  /// Whether a state has the values of the variables that this step gives.
  boolean reaches(Node node) {
    return Fields.mappings(state).entrySet().stream()
        .allMatch(it -> {
          var name = Fields.lastPart(Fields.text(it.getKey()));
          var value =
              Fields.get(node.state, it.getKey())
                  .or(() -> Fields.get(node.state, name))
                  .orElse(null);
          return value != null
              && (value.equals(it.getValue())
                  || (inTlcJson && PartialValue.isJsonOf(it.getValue(), value)));
        });
  }

  /// Whether the step has the action and the leading parameters of `other`, or has all its
  /// parameters as one text, as in ITF.
  boolean names(ActionCall other) {
    if (call == null || !call.action().equals(other.name())) {
      return false;
    }
    boolean isPrefix =
        Collections.indexOfSubList(other.parameters(), positional(call).parameters()) == 0;
    return isPrefix || call.plain().equals(named(other).plain());
  }

  /// Returns a call without the names of its parameters.
  static ActionCall positional(NamedCall call) {
    return new ActionCall(call.action(), List.copyOf(call.parameters().values()));
  }

  private static NamedCall named(ActionCall call) {
    return NamedCall.of(call.name(), List.of(), call.parameters());
  }
}
