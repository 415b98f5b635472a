package tern.checker.tlc;

import java.util.List;
import java.util.stream.Collectors;
import tern.checker.value.ByteReader;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.engine.Internal;

/// An action of the spec with the values of its parameters, in declaration order, such as
/// `HandleExportDiscover(1, 2)`.
public record ActionCall(String name, List<Value> parameters) {
  /// The pseudo-action that leads to an initial state.
  public static final ActionCall INIT = new ActionCall("Init", List.of());

  /// The pseudo-action of a stuttering step, which leaves the state unchanged.
  public static final ActionCall STUTTER = new ActionCall("Stutter", List.of());

  public ActionCall {
    parameters = List.copyOf(parameters);
  }

  /// Decodes an action from the binary output of the JVM in which TLC runs.
  @Internal
  public static ActionCall read(ByteReader in, ValueDecoder values) {
    // A cache may hold millions of calls, with a few dozen names.
    return new ActionCall(in.readString().intern(), in.readList(values::read));
  }

  @Override
  public String toString() {
    return parameters.isEmpty()
        ? name
        : parameters.stream()
            .map(Value::toString)
            .collect(Collectors.joining(", ", name + "(", ")"));
  }
}
