package tern.checker.engine;

import org.jspecify.annotations.Nullable;
import tern.checker.engine.store.TooLargeException;

/// Thrown when the protocol's or a property's own code throws during an exploration. The message
/// lists the steps that lead to the state.
public final class ExplorationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int state;

  ExplorationException(int state, Throwable cause) {
    this(state, "the protocol threw " + cause, cause);
  }

  private ExplorationException(int state, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.state = state;
  }

  int state() {
    return state;
  }

  /// Returns the exception to throw, given the events that lead to the state.
  RuntimeException after(String steps) {
    if (getCause() instanceof InvalidProtocolException invalid) {
      return invalid.after(steps);
    }
    if (getCause() instanceof TooLargeException tooLarge) {
      return tooLarge;
    }
    var path = steps.isEmpty() ? "no step" : steps;
    return new ExplorationException(state, getMessage() + ", after " + path, getCause());
  }
}
