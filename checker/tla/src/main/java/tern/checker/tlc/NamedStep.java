package tern.checker.tlc;

import java.util.List;
import java.util.stream.Stream;
import tern.checker.engine.Internal;
import tern.checker.value.Value;

/// One way in which a spec takes a step, under the name of the action that the user wrote in
/// `Next`.
///
/// @param calls the actions that the step satisfies, outermost first
/// @param named the index of the call that names the step
/// @param formerAction the name of the step in version 1.1, which stored files and drivers may use
/// @param withinConstraints as in [SpecStep]
/// @param stutters whether the step is a disjunct of `Next` such as `UNCHANGED vars`, and no action
@Internal
public record NamedStep(
    List<ActionCall> calls,
    int named,
    ActionCall formerAction,
    Value state,
    boolean withinConstraints,
    boolean stutters) {
  public NamedStep {
    calls = List.copyOf(calls);
  }

  /// Returns a step that calls no further action.
  public static NamedStep of(TraceStep step) {
    return new NamedStep(
        List.of(step.action()),
        /* named= */ 0,
        /* formerAction= */ step.action(),
        step.state(),
        /* withinConstraints= */ true,
        /* stutters= */ false);
  }

  public NamedStep withState(Value state) {
    return new NamedStep(calls, named, formerAction, state, withinConstraints, stutters);
  }

  public ActionCall action() {
    return calls.get(named);
  }

  /// Returns the name of the action, with that of its instance if it has one, as in `Left!Put`.
  public String qualifiedName() {
    var name = action().name();
    for (int i = 0; i < named; i++) {
      if (calls.get(i).name().contains("!")) {
        return instance(calls.get(i)) + "!" + name;
      }
    }
    return name;
  }

  /// Returns the instance of a call. The parameters of `Node!Next` can only be those of `Node`.
  private static String instance(ActionCall call) {
    var name = call.name().substring(0, call.name().lastIndexOf('!'));
    return call.name().endsWith("!Next")
        ? new ActionCall(name, call.parameters()).toString()
        : name;
  }

  /// Whether the step's action is one of those that the named operator lists.
  public boolean isListedBy(String operator) {
    for (int i = 0; i < named; i++) {
      if (calls.get(i).name().equals(operator)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the actions by which a user may refer to the step, best first.
  public Stream<ActionCall> names() {
    // The naming call comes first, followed by any calls between it and the former name.
    var outer = calls.subList(named, Math.max(named + 1, calls.indexOf(formerAction)));
    return Stream.of(outer, List.of(formerAction), calls).flatMap(List::stream).distinct();
  }
}
