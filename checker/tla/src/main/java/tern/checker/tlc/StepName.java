package tern.checker.tlc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.Internal;
import tern.tla.trace.Fields;

/// The name of a spec's step, which is the [#action] that the user wrote in `Next`, and its
/// aliases. Files of earlier releases use the aliases, and a driver's method may be named after an
/// inner operator, so this class also decides by which name a driver knows the step.
///
/// | name | since | for example |
/// |---|---|---|
/// | `main` | 1.1 | the helper `Set(0)` for `Reset == Set(0)` |
/// | [#listed] | 1.2 | `MCAdd(2)` under `Add <- MCAdd`, or `Counted` for `Counted(Put(3))` |
/// | [#action] | 1.3 | `Reset`, `Add(2)` and `Put(3)` |
///
/// @param calls the actions that the step satisfies, outermost first
/// @param listedIndex the index of the [#listed] call
/// @param main the [CallChain#mainCall]
/// @param written the [#action] with the name of its instance; null if it is the listed call
/// @param writtenNames for each call of a replacement, the name in the spec's text: `Add` for
///   `MCAdd`
@Internal
public record StepName(
    List<ActionCall> calls,
    int listedIndex,
    ActionCall main,
    @Nullable ActionCall written,
    Map<String, String> writtenNames) {
  public StepName {
    calls = List.copyOf(calls);
  }

  /// Returns the name of a step that calls no further action. A name of Quint, such as
  /// `bank::core::deposit`, is also known by its last part.
  public static StepName of(ActionCall call) {
    var unqualified = new ActionCall(Fields.lastPart(call.name()), call.parameters());
    return new StepName(
        Stream.of(call, unqualified).distinct().toList(),
        /* listedIndex= */ 0,
        /* main= */ call,
        /* written= */ null,
        /* writtenNames= */ Map.of());
  }

  /// Returns the action with the name and the arguments that the user wrote.
  public ActionCall action() {
    if (written == null) {
      return listed();
    }
    var name = withoutInstance(written.name());
    return name.equals(written.name()) ? written : new ActionCall(name, written.parameters());
  }

  /// Returns the call that `Next` lists. It differs from the [#action] if that is replaced, wrapped
  /// or guarded, or has an argument that depends on the state.
  public ActionCall listed() {
    return calls.get(listedIndex);
  }

  /// Returns the names under which earlier releases stored the step, the latest first.
  public List<ActionCall> aliases() {
    return List.of(listed(), main);
  }

  /// Returns the aliases and all other calls by which a user may refer to the step, best first.
  public Stream<ActionCall> all() {
    // The listed call comes first, followed by any calls between it and the main one.
    var outer = calls.subList(listedIndex, Math.max(listedIndex + 1, calls.indexOf(main)));
    return Stream.of(outer, List.of(main), calls)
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

  /// Returns the best name for which a driver has a method; empty if the step is left to `perform`.
  public Optional<ActionCall> forMethod(Predicate<ActionCall> hasMethod) {
    if (calls.stream().noneMatch(hasMethod)) {
      return Optional.empty();
    }
    if (hasMethod.test(listed())) {
      return Optional.of(isListedAsInnerAction() && hasMethod.test(action()) ? action() : listed());
    }
    return Stream.concat(Stream.of(action()), all()).filter(hasMethod).findFirst();
  }

  /// Returns the calls that the method for `named` may stand for, those of earlier releases first.
  public List<ActionCall> meanings(ActionCall named) {
    var meanings = new ArrayList<>(all().filter(it -> it.name().equals(named.name())).toList());
    // In a driver for version 1.1, a method that does not fit may be a helper.
    meanings.addAll(List.of(withWrittenArguments(named), main, action()));
    return meanings;
  }

  /// Returns the [#action] if a call has its name, or else that call.
  public ActionCall withWrittenArguments(ActionCall call) {
    return call.name().equals(action().name()) ? action() : call;
  }

  /// Returns the name of the action that a method for `call` serves, with that of its instance, as
  /// in `Left!Put`. A method may also serve a wrapper, a group or a replacement of the [#action].
  public String servedBy(ActionCall call) {
    boolean servesWritten = call.name().equals(action().name()) || isListedAsInnerAction();
    return written != null && servesWritten ? qualified(written.name()) : qualifiedListed();
  }

  /// Returns the name of the [#listed] call with that of its instance.
  public String qualifiedListed() {
    return qualified(listed().name());
  }

  private String qualified(String name) {
    for (int i = 0; i < listedIndex && !name.contains("!"); i++) {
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

  public static String withoutInstance(String name) {
    return name.substring(name.lastIndexOf('!') + 1);
  }

  /// Whether the step's action is one of those that the named operator lists.
  public boolean isListedBy(String operator) {
    return calls.stream().limit(listedIndex).anyMatch(it -> it.name().equals(operator));
  }

  /// Whether the [#listed] call is another action, which the step's own action calls.
  private boolean isListedAsInnerAction() {
    return written != null
        && calls.stream()
            .limit(listedIndex)
            .flatMap(this::withWrittenName)
            .anyMatch(it -> it.name().equals(action().name()));
  }
}
