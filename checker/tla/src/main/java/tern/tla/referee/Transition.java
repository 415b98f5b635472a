package tern.tla.referee;

import tern.checker.tlc.ActionCall;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.tlc.NamedStep;

/// A step of an action, in the form in which the evaluator and TLC must agree on it.
///
/// @param isCutOff whether the step or its state violates a constraint
public record Transition(ActionCall action, Value next, boolean isCutOff) {
  static Transition of(NamedStep step) {
    return new Transition(step.action(), step.state(), !step.withinConstraints());
  }

  boolean isSameStep(Transition other) {
    return action.equals(other.action) && next.equals(other.next);
  }

  String text(Value from) {
    var changes = new SpecState(from).changesTo(new SpecState(next));
    return "(%s)%s"
        .formatted(
            changes.isEmpty() ? "no change" : String.join(", ", changes),
            isCutOff ? " beyond the constraints" : "");
  }
}
