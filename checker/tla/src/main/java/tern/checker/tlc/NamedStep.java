package tern.checker.tlc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.trace.Fields;

/// One way in which a spec takes a step, under the name of the action that the user wrote in
/// `Next`.
///
/// @param calls the actions that the step satisfies, outermost first
/// @param named the index of the [#listedAction]
/// @param direct as in [CallChain]
/// @param formerAction the name of the step in version 1.1, which stored files and drivers may use
/// @param written the [#action] with the name of its instance; null if it is the listed action
/// @param writtenNames for each call of a replacement, the name in the spec's text: `Add` for
///   `MCAdd`
/// @param choices the values that the step binds with `\E`, in that order; none unless requested
/// @param withinConstraints as in [SpecStep]
/// @param stutters whether the step is a disjunct of `Next` such as `UNCHANGED vars`, and no action
@Internal
public record NamedStep(
    List<ActionCall> calls,
    int named,
    int direct,
    ActionCall formerAction,
    @Nullable ActionCall written,
    Map<String, String> writtenNames,
    List<Choice> choices,
    Value state,
    boolean withinConstraints,
    boolean stutters) {
  public NamedStep {
    calls = List.copyOf(calls);
    choices = List.copyOf(choices);
  }

  /// Returns a step that calls no further action. A name of Quint, such as `bank::core::deposit`,
  /// is also known by its last part.
  public static NamedStep of(TraceStep step) {
    var call = step.action();
    var unqualified = new ActionCall(Fields.lastPart(call.name()), call.parameters());
    return new NamedStep(
        Stream.of(call, unqualified).distinct().toList(),
        /* named= */ 0,
        /* direct= */ 1,
        /* formerAction= */ call,
        /* written= */ null,
        /* writtenNames= */ Map.of(),
        /* choices= */ List.of(),
        step.state(),
        /* withinConstraints= */ true,
        /* stutters= */ false);
  }

  public NamedStep withState(Value state) {
    return new NamedStep(
        calls,
        named,
        direct,
        formerAction,
        written,
        writtenNames,
        choices,
        state,
        withinConstraints,
        stutters);
  }

  /// Returns the action with the name and the arguments that the user wrote.
  public ActionCall action() {
    if (written == null) {
      return listedAction();
    }
    var name = StepNamer.withoutInstance(written.name());
    return name.equals(written.name()) ? written : new ActionCall(name, written.parameters());
  }

  /// Returns the name of the step in version 1.2. It differs from the [#action] if that is
  /// replaced, wrapped or guarded, or has an argument that depends on the state.
  public ActionCall listedAction() {
    return calls.get(named);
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

  /// Returns the name of the listed action with that of its instance, as in `Left!Put`.
  public String qualifiedName() {
    return qualified(listedAction().name());
  }

  /// Returns the name of the [#action] with that of its instance.
  public String qualifiedWrittenName() {
    return written == null ? qualifiedName() : qualified(written.name());
  }

  private String qualified(String name) {
    for (int i = 0; i < named && !name.contains("!"); i++) {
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

  /// Whether version 1.2 mistook the step for one of another action, which its own action calls.
  public boolean isListedAsInnerAction() {
    return written != null
        && calls.stream()
            .limit(named)
            .flatMap(this::withWrittenName)
            .anyMatch(it -> it.name().equals(action().name()));
  }

  /// Returns the actions by which a user may refer to the step, best first.
  public Stream<ActionCall> names() {
    // The naming call comes first, followed by any calls between it and the former name.
    var outer = calls.subList(named, Math.max(named + 1, calls.indexOf(formerAction)));
    return Stream.of(outer, List.of(formerAction), calls)
        .flatMap(List::stream)
        .flatMap(this::withWrittenName)
        .distinct();
  }

  /// Returns a call, and then the calls of the operator that it replaces.
  private Stream<ActionCall> withWrittenName(ActionCall call) {
    var name = writtenNames.get(call.name());
    return name == null
        ? Stream.of(call)
        : Stream.concat(Stream.of(call), calls.stream().filter(it -> it.name().equals(name)));
  }
}
