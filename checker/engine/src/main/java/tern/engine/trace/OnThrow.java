package tern.engine.trace;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tern.engine.system.Thrown;

/// The response to an exception from a protocol while its steps are listed.
public enum OnThrow {
  /// The exception goes to the caller.
  PROPAGATE,
  /// The call that throws contributes no steps, as in a search. An exception that is not a
  /// [violation][Thrown#isViolation] still goes to the caller.
  OMIT;

  /// Returns the results of a call of the protocol, or none if they are omitted.
  <T> List<T> results(Supplier<List<T>> call) {
    try {
      return call.get();
    } catch (Throwable e) {
      if (this == OMIT && Thrown.isViolation(e)) {
        return List.of();
      }
      throw e;
    }
  }

  /// Returns the result of a call of the protocol, unless it is omitted.
  public <T> Optional<T> result(Supplier<T> call) {
    return results(() -> List.of(call.get())).stream().findFirst();
  }
}
