package tern.runtime;

import java.nio.file.FileSystemException;

/// Thrown when a process cannot continue safely and must exit. The message is one line for the
/// operator.
public final class StopException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates an exception whose message states what went wrong.
  public StopException(String message) {
    super(message);
  }

  /// Creates an exception whose message is the failed operation, followed by the reason from
  /// `cause`.
  public StopException(String message, Exception cause) {
    super(message + ": " + reason(cause), cause);
  }

  private static String reason(Exception e) {
    var reason = e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
    return reason == null ? e.getClass().getSimpleName() : reason;
  }
}
