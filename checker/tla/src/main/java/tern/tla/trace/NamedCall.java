package tern.tla.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tern.checker.value.Int;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// An action with its named parameters, in order, such as `HandleExportPrepAck(r0, r1)`. The
/// parameters are empty if the trace does not record them.
public record NamedCall(String action, Map<String, Value> parameters) {
  /// The name of the pseudo-action that leads to the initial state.
  public static final String INIT = "Init";

  public NamedCall {
    parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
  }

  public NamedCall(String action) {
    this(action, Map.of());
  }

  /// Creates a call of `action`. The values in `parameters` must be in the order in which the
  /// action declares its parameters.
  ///
  /// @param names the names of the parameters; a parameter beyond this list is named by its
  ///   position, such as `_3`
  public static NamedCall of(String action, List<String> names, List<Value> parameters) {
    Map<String, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < parameters.size(); i++) {
      named.put(i < names.size() ? names.get(i) : positionalName(i), parameters.get(i));
    }
    return new NamedCall(action, named);
  }

  /// Returns the name of an unnamed parameter: `_1` for the index 0, and so on.
  public static String positionalName(int index) {
    return "_" + (index + 1);
  }

  /// Whether the parameters are named by their positions, because their real names are unknown.
  public boolean hasPositionalParameters() {
    return parameters.containsKey(positionalName(0));
  }

  /// Whether `other` has the same action and agrees on every parameter that this call has. If the
  /// parameters have no names, it is enough that both calls read the same, with ranks as `r2` or
  /// `2`.
  public boolean matches(NamedCall other) {
    if (action.equals(other.action)
        && parameters.entrySet().stream()
            .allMatch(given -> given.getValue().equals(other.parameters.get(given.getKey())))) {
      return true;
    }
    return hasPositionalParameters()
        && (toString().equals(other.toString()) || toString().equals(other.plain()));
  }

  /// Returns this call with other names for its parameters, as in [#of].
  public NamedCall named(List<String> names) {
    return of(action, names, List.copyOf(parameters.values()));
  }

  /// Formats this call for a reader, such as `ExportDir(r0, /a, r1)`. Rank 0 is written as `r0`,
  /// and strings have no quotes.
  @Override
  public String toString() {
    return parameters.isEmpty()
        ? action
        : parameters.entrySet().stream()
            .map(parameter -> show(parameter.getKey(), parameter.getValue()))
            .collect(Collectors.joining(", ", action + "(", ")"));
  }

  /// Formats this call as [#toString] does, but writes every number as a number, not as a rank.
  public String plain() {
    return named(List.of()).toString();
  }

  /// Formats the value of the parameter `name` for a reader. The parameters `r` and `p` hold ranks,
  /// which are written as `r0`, `r1` and so on; strings have no quotes.
  public static String show(String name, Value value) {
    return value instanceof Int rank && (name.equals("r") || name.equals("p"))
        ? "r" + rank.number()
        : unquoted(value);
  }

  /// Formats a value in TLA+ notation, but a string without its quotes.
  public static String unquoted(Value value) {
    return value instanceof Str string ? string.text() : value.toString();
  }
}
