package tern.tla.trace;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.checker.value.Value;

/// The information about a spec that is needed to read its traces.
///
/// @param variables the schema of each variable's value; needed because other tools write sets as
///   JSON lists, and numeric keys as strings
/// @param actions tests whether a name belongs to an action; needed because TLC's traces also name
///   helper operators
/// @param parameters returns the names of an action's parameters in order, or an empty list if they
///   are unknown
public record TraceSpec(
    Map<String, ValueSchema> variables,
    Predicate<String> actions,
    Function<String, List<String>> parameters) {
  /// The name of the step counter, a variable that Tern adds when it converts a trace to a TLA+
  /// module for TLC to check. The variable is not part of the spec, so the trace readers drop it.
  public static final String COUNTER = "traceStep";

  public TraceSpec {
    variables = Map.copyOf(variables);
  }

  /// Creates a description of a spec whose parameter names are unknown.
  public TraceSpec(Map<String, ValueSchema> variables, Predicate<String> actions) {
    this(variables, actions, _ -> List.of());
  }

  boolean isVariable(String name) {
    return variables.containsKey(name);
  }

  boolean isAction(String name) {
    return actions.test(name);
  }

  /// Returns the call of an action with these parameters, in order.
  NamedCall call(String action, List<Value> values) {
    return NamedCall.of(action, parameters.apply(action), values);
  }

  ValueSchema schema(String variable) {
    return variables.getOrDefault(variable, ValueSchema.Atom.OTHER);
  }
}
