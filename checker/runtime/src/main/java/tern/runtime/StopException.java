package tern.runtime;

import java.nio.file.FileSystemException;

/// A process cannot go on safely and must end. The message is one line for its operator.
public final class StopException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// With what has happened.
  public StopException(String message) {
    super(message);
  }

  /// With what could not be done, to which the cause adds why.
  public StopException(String message, Exception cause) {
    super(message + ": " + reason(cause), cause);
  }

  private static String reason(Exception e) {
    var reason = e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
    return reason == null ? e.getClass().getSimpleName() : reason;
  }
}
