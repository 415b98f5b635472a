package tern.spec;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Choice;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.spec.DriverClass.Command;
import tern.tla.wire.ActionSignature;

/// The parameters by which a method takes the values that its action binds with `\E`. They follow
/// the action's inputs, and are matched by name if the action binds all their names, and otherwise
/// in the order of binding.
///
/// @param call the action with its own parameters, of which the last may be the result
/// @param chosen the choices of one step
/// @param signature the names that the action has in any step
record ChoiceParameters(
    Method method, ActionCall call, List<Choice> chosen, ActionSignature signature) {
  /// Whether the method has further parameters, and the action has enough choices for them.
  boolean fit() {
    int further = method.getParameterCount() - inputs();
    return inputs() >= 0
        && further > 0
        && further <= Math.max(signature.choices().size(), chosen.size())
        && !takesResultAsInput();
  }

  /// Whether the first further parameter is named after the one that would be the result.
  private boolean takesResultAsInput() {
    var own = signature.parameters();
    return hasResult()
        && !own.isEmpty()
        && own.getLast().equals(method.getParameters()[inputs()].getName());
  }

  private boolean hasResult() {
    return method.getReturnType() != void.class
        || hasChoiceInPlaceOfResult(method, call, signature);
  }

  /// Whether a `void` method such as `release(name)` takes a choice of `Release(result)`. Its
  /// parameter must have the name of that choice, and the argument must look like a result.
  static boolean hasChoiceInPlaceOfResult(
      Method method, ActionCall call, ActionSignature signature) {
    return namesChoiceAtLastParameter(method, signature)
        && !call.parameters().isEmpty()
        && call.parameters().getLast() instanceof Str last
        && (last.text().matches("ok|\\w*(Exception|Error)")
            || signature.parameters().getLast().equals("result"));
  }

  /// Returns a warning if a command may pass a value to the wrong parameter.
  static List<String> doubts(Command command, ActionSignature signature) {
    return command.takesChoices()
        ? doubtsOfOrder(command, signature)
        : doubtsOfResult(command, signature);
  }

  /// Returns a warning if only their positions tell several choices apart.
  private static List<String> doubtsOfOrder(Command command, ActionSignature signature) {
    int inputs = Math.max(0, signature.parameters().size() - (command.result() == null ? 0 : 1));
    var choices = signature.choices();
    return Stream.of(command.method().getParameters())
        .skip(inputs)
        .filter(it -> choices.stream().distinct().count() > 1 && !choices.contains(it.getName()))
        .limit(1)
        .map(it ->
            "%s receives its choices by position, in the order %s: %s."
                .formatted(
                    command.method().getName(),
                    String.join(", ", choices),
                    it.isNamePresent()
                        ? "give its parameters these names"
                        : "compile the driver with -parameters"))
        .toList();
  }

  /// Returns a warning if a parameter with the name of a choice gets a string that may be a result.
  private static List<String> doubtsOfResult(Command command, ActionSignature signature) {
    if (command.isGeneral()
        || !namesChoiceAtLastParameter(command.method(), signature)
        || !(command.arguments().getLast() instanceof Str)) {
      return List.of();
    }
    var last = signature.parameters().getLast();
    var alternative =
        last.equals("result")
            ? "give it the type of that choice"
            : "call %s \"result\" in the spec if it is one".formatted(last);
    return List.of(
        "%s receives %s, although its parameter is named after a choice: rename it, or %s."
            .formatted(command.method().getName(), last, alternative));
  }

  /// Whether a method has the name of a choice at the position of the action's last parameter.
  static boolean namesChoiceAtLastParameter(Method method, ActionSignature signature) {
    int last = signature.parameters().size() - 1;
    var name =
        last >= 0 && last < method.getParameterCount()
            ? method.getParameters()[last].getName()
            : "";
    return signature.choices().contains(name) && !signature.parameters().contains(name);
  }

  private int inputs() {
    return call.parameters().size() - (hasResult() ? 1 : 0);
  }

  Command command(Class<?> driver) {
    var taken = Stream.of(method.getParameters()).skip(inputs()).map(Parameter::getName).toList();
    boolean byName = signature.choices().containsAll(taken);
    var arguments = afterInputs(byName ? named(taken) : first(taken.size()));
    var parameters = arguments.stream().map(it -> Objects.requireNonNullElse(it, ValueJson.NULL));
    return new Command(
        driver,
        method,
        new ActionCall(call.name(), parameters.toList()),
        arguments,
        hasResult() ? call.parameters().getLast() : null,
        /* takesChoices= */ true);
  }

  private List<@Nullable Value> afterInputs(List<@Nullable Value> choices) {
    List<@Nullable Value> all = new ArrayList<>(call.parameters().subList(0, inputs()));
    all.addAll(choices);
    return all;
  }

  private List<@Nullable Value> named(List<String> wanted) {
    var boundNames = chosen.stream().map(Choice::name).toList();
    return valuesAt(wanted.stream().mapToInt(boundNames::indexOf));
  }

  private List<@Nullable Value> first(int count) {
    return valuesAt(IntStream.range(0, count));
  }

  /// Returns the values of some choices, with null for an index that the step lacks.
  private List<@Nullable Value> valuesAt(IntStream indexes) {
    List<@Nullable Value> values = new ArrayList<>();
    indexes.forEach(i -> values.add(i >= 0 && i < chosen.size() ? chosen.get(i).value() : null));
    return values;
  }
}
