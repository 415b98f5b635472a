package tern.tla.tlc;

import java.util.ArrayList;
import java.util.List;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Choice;
import tern.checker.tlc.StepName;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.engine.Internal;

/// One way in which a spec takes a step, with its name.
///
/// @param choices the values that the step binds with `\E`, in that order; none unless requested
/// @param withinConstraints as in [SpecStep]
/// @param stutters whether the step is a disjunct of `Next` such as `UNCHANGED vars`, and no action
@Internal
public record NamedStep(
    StepName name, List<Choice> choices, Value state, boolean withinConstraints, boolean stutters) {
  public NamedStep {
    choices = List.copyOf(choices);
  }

  /// Returns a step that calls no further action.
  public static NamedStep of(TraceStep step) {
    return new NamedStep(
        StepName.of(step.action()),
        /* choices= */ List.of(),
        step.state(),
        /* withinConstraints= */ true,
        /* stutters= */ false);
  }

  public NamedStep withState(Value state) {
    return new NamedStep(name, choices, state, withinConstraints, stutters);
  }

  public ActionCall action() {
    return name.action();
  }

  public List<ActionCall> calls() {
    return name.calls();
  }

  /// Returns the choices that are made inside the action with this name.
  public List<Choice> choicesOf(String action) {
    return choices.isEmpty()
        ? choices
        : choices.stream().filter(it -> it.owners().contains(action)).toList();
  }

  /// Returns the [#action], with the values that it chooses as further parameters.
  ///
  /// @param names the names that the action binds in any step, in order. One that this step leaves
  ///   out gets the value of `null`, unless no other value follows
  public ActionCall actionWithChoices(List<String> names) {
    var action = action();
    var left = new ArrayList<>(choicesOf(action.name()));
    if (left.isEmpty()) {
      return action;
    }
    var values = new ArrayList<>(action.parameters());
    for (int i = 0; i < names.size() && !left.isEmpty(); i++) {
      int index = left.stream().map(Choice::name).toList().indexOf(names.get(i));
      values.add(index < 0 ? ValueJson.NULL : left.remove(index).value());
    }
    left.forEach(it -> values.add(it.value()));
    return new ActionCall(action.name(), values);
  }
}
