package tern.runtime.wire;

/// Thrown when bytes are not valid in the wire format, or a value is too large to encode.
public final class WireException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates an exception. `message` is a lower-case clause that callers embed in their own
  /// messages.
  public WireException(String message) {
    super(message);
  }

  WireException(String message, Throwable cause) {
    super(message, cause);
  }
}
