package tern.tla.child.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.tla.wire.Fault;
import tern.tla.wire.ReplyKind;

/// Carries a [Fault] that is to be sent to the parent JVM. If one of the states in the parent's
/// request caused the fault, it also carries that state's index.
public final class FaultException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Fault fault;
  private final int state;

  public FaultException(Fault fault, int state, @Nullable Throwable cause) {
    super(fault.message(), cause);
    this.fault = fault;
    this.state = state;
  }

  public FaultException(Fault fault) {
    this(fault, ReplyKind.NO_STATE, null);
  }

  public FaultException(Fault.Kind kind, String message) {
    this(new Fault(kind, message, List.of()));
  }

  public Fault fault() {
    return fault;
  }

  /// Returns the index of the state that caused the fault, among the states that the parent JVM
  /// sent, or [ReplyKind#NO_STATE].
  public int state() {
    return state;
  }
}
