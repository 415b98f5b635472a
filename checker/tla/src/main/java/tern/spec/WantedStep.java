package tern.spec;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Choice;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Value;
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
    return namesCallOf(edge) && reaches(edge.to);
  }

  /// Whether an edge has the action of this step, or that is unknown.
  boolean namesCallOf(Edge edge) {
    return call == null || names(edge);
  }

  /// Returns the differences between the variables that this step gives (left) and a node's.
  List<Difference> differences(Node node) {
    return Diff.between(state, node.state).stream().filter(it -> it.left() != null).toList();
  }

  /// Whether this step names a call of an edge. Its leading choices may follow the parameters.
  private boolean names(Edge edge) {
    return names(edge.callWithChoices())
        || edge.step.calls().stream().anyMatch(it -> names(it) || names(withChoices(it, edge)));
  }

  /// Appends the choices to a call, unless it is a spelling of version 1.2 that lacks the
  /// arguments. The choices would be mistaken for those.
  private static ActionCall withChoices(ActionCall call, Edge edge) {
    boolean lacksArguments =
        call.parameters().isEmpty()
            && edge.step.calls().stream()
                .anyMatch(it -> it.name().equals(call.name()) && !it.parameters().isEmpty());
    if (lacksArguments) {
      return call;
    }
    var chosen = edge.step.choicesOf(call.name()).stream().map(Choice::value);
    return new ActionCall(call.name(), Stream.concat(call.parameters().stream(), chosen).toList());
  }

  /// Whether the code may be in a state after this step, which `edge` matches. If the step names a
  /// choice, one of the edges with that choice must lead there.
  boolean allows(Edge edge, Node state) {
    if (call == null || call.parameters().size() <= edge.call().parameters().size()) {
      return reaches(state);
    }
    return edge.from.edges(/* choices= */ true).stream()
        .anyMatch(it -> it.to.equals(state) && matches(it));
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
