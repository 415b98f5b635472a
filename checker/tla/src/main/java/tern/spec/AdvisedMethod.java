package tern.spec;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Choice;
import tern.checker.value.Bool;
import tern.checker.value.Int;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;

/// The signature of a method that would take all inputs and choices of an action, for a warning.
/// The types are guessed from the values in some steps.
final class AdvisedMethod {
  private final ActionCall call;
  private final List<String> parameterNames;
  private final boolean hasResult;

  /// The method of another name that performs the action so far; null if none does.
  private final @Nullable Method replaced;

  /// A value of each choice, and the number of the `steps` that make it.
  private final Map<String, Value> samples = new LinkedHashMap<>();

  private final Map<String, Long> stepsWithChoice = new HashMap<>();
  private long steps;

  /// Begins the signature for the action of an edge, which `command` performs so far.
  AdvisedMethod(Edge edge, Command command, List<String> parameterNames) {
    this.call = edge.call();
    this.parameterNames = parameterNames;
    this.hasResult = endsWithResult(edge, command);
    boolean hasOtherName = !command.isGeneral() && !command.call().name().equals(call.name());
    this.replaced = hasOtherName ? command.method() : null;
  }

  /// Returns what such a method would be told of an edge: its call and choices, without the result.
  static ActionCall input(Edge edge, Command command) {
    var values = new ArrayList<>(edge.callWithChoices().parameters());
    if (endsWithResult(edge, command)) {
      values.remove(edge.call().parameters().size() - 1);
    }
    return new ActionCall(edge.call().name(), values);
  }

  private static boolean endsWithResult(Edge edge, Command command) {
    var parameters = edge.call().parameters();
    return !parameters.isEmpty() && parameters.getLast().equals(command.result());
  }

  /// Adds the choices of one step.
  void add(List<Choice> choices) {
    steps++;
    var occurrences = new HashMap<String, Integer>();
    for (var choice : choices) {
      int occurrence = occurrences.merge(choice.name(), 1, Integer::sum);
      var name = choice.name() + (occurrence == 1 ? "" : occurrence);
      samples.putIfAbsent(name, choice.value());
      stepsWithChoice.merge(name, 1L, Long::sum);
    }
  }

  @Override
  public String toString() {
    var inputs = call.parameters();
    var parameters = new ArrayList<String>();
    for (int i = 0; i < inputs.size() - (hasResult ? 1 : 0); i++) {
      var name = i < parameterNames.size() ? parameterNames.get(i) : "input" + i;
      parameters.add(type(inputs.get(i)) + " " + name);
    }
    samples.forEach((name, value) -> {
      boolean mayBeNull = stepsWithChoice.getOrDefault(name, 0L) < steps;
      parameters.add((mayBeNull ? referenceType(value) : type(value)) + " " + name);
    });
    return "%s %s(%s)%s"
        .formatted(
            hasResult ? type(inputs.getLast()) : "void",
            DriverMethods.methodName(call.name()),
            String.join(", ", parameters),
            replaced == null ? "" : " in place of " + replaced.getName());
  }

  private static String type(Value value) {
    return switch (value) {
      case Int _ -> "int";
      case Bool _ -> "boolean";
      default -> referenceType(value);
    };
  }

  private static String referenceType(Value value) {
    return switch (value) {
      case Int _ -> "Integer";
      case Bool _ -> "Boolean";
      case Str _ -> "String";
      default -> "Value";
    };
  }
}
