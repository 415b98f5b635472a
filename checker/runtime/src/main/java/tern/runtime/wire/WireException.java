package tern.runtime.wire;

/// Bytes that are not what they should be.
public final class WireException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// With what is wrong, as a clause.
  public WireException(String message) {
    super(message);
  }

  WireException(String message, Throwable cause) {
    super(message, cause);
  }
}
