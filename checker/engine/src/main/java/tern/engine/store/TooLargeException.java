package tern.engine.store;

/// Thrown when a model exceeds a fixed limit of the engine, which a larger heap would not lift.
public final class TooLargeException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public TooLargeException(String reason) {
    super("the model is too large: " + reason + "; lower its bounds");
  }
}
