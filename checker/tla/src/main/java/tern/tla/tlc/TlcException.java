package tern.tla.tlc;

import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.wire.Fault;

/// Thrown when TLC cannot read or evaluate a spec. The message begins with the position in the
/// spec, if it is known. If TLC itself has failed in some state, the message ends with that state.
public final class TlcException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Fault fault;
  private final transient @Nullable Value state;

  public TlcException(Fault fault, @Nullable Value state) {
    super(
        state != null && fault.kind() == Fault.Kind.SYSTEM
            ? fault + " in the state " + state
            : fault.toString());
    this.fault = fault;
    this.state = state;
  }

  /// Returns the error's kind, message and positions in the spec.
  public Fault fault() {
    return fault;
  }

  /// Returns the state in which the evaluation failed, or null if the failure concerns no
  /// particular state.
  public @Nullable Value state() {
    return state;
  }
}
