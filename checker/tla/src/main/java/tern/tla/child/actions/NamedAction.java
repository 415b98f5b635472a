package tern.tla.child.actions;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.checker.value.ByteWriter;
import tern.tla.child.values.ModelValues;
import tern.tla.child.values.TlcEncoder;
import tlc2.tool.Action;
import tlc2.value.IValue;

/// A disjunct of the next-state relation, with the name and parameters under which it appears in
/// traces.
///
/// @param parameters the values of the parameters, in declaration order
/// @param enclosing the parameterless operators that were split to reach it, outermost first
/// @param origin the calls and choices that lead to it from the next-state relation
public record NamedAction(
    String name, List<IValue> parameters, Action action, List<String> enclosing, Branch origin) {

  /// Returns a call that is made inside this action.
  NamedAction inner(String operator, List<IValue> arguments) {
    return new NamedAction(operator, arguments, action, List.of(), Branch.START);
  }

  public void write(ByteWriter out, TlcEncoder encoder) {
    write(out, encoder, new ModelValues());
  }

  /// Writes the call, and records the names in its parameters in `names`.
  void write(ByteWriter out, TlcEncoder encoder, ModelValues names) {
    out.writeString(name);
    out.writeCount(parameters.size());
    parameters.forEach(it -> encoder.write(it, names));
  }

  @Override
  public String toString() {
    return parameters.isEmpty()
        ? name
        : parameters.stream().map(IValue::toString).collect(joining(", ", name + "(", ")"));
  }
}
