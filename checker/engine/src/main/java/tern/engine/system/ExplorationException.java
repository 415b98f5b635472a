package tern.engine.system;

import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.store.TooLargeException;

/// Thrown when the protocol's or a property's own code throws during an exploration. The message
/// lists the steps that lead to the state.
public final class ExplorationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int state;
  private final String place;

  public ExplorationException(int state, Throwable cause) {
    this(state, "the protocol threw " + cause, /* place= */ "", cause);
  }

  private ExplorationException(int state, String message, String place, @Nullable Throwable cause) {
    super(message, cause);
    this.state = state;
    this.place = place;
  }

  /// Returns a clause that says in which state the code threw, such as `, after Inc, Inc`.
  public String place() {
    return place;
  }

  public int state() {
    return state;
  }

  /// Returns the exception to throw, given the events that lead to the state.
  public RuntimeException after(String steps) {
    if (getCause() instanceof InvalidProtocolException invalid) {
      return invalid.after(steps);
    }
    if (getCause() instanceof TooLargeException tooLarge) {
      return tooLarge;
    }
    var path = steps.isEmpty() ? "no step" : steps;
    var clause = steps.isEmpty() ? ", in the initial state" : ", after " + steps;
    return new ExplorationException(state, getMessage() + ", after " + path, clause, getCause());
  }
}
