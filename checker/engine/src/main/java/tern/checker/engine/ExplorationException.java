package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// Thrown when the protocol's or a property's own code throws during an exploration. This indicates
/// a bug in that code, not a violation. The message lists the steps that lead to the state.
public final class ExplorationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int state;

  ExplorationException(int state, RuntimeException cause) {
    this(state, "the protocol threw " + cause, cause);
  }

  private ExplorationException(int state, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.state = state;
  }

  int state() {
    return state;
  }

  ExplorationException at(String path) {
    return new ExplorationException(state, getMessage() + ", after " + path, getCause());
  }
}
