package tern.runtime;

import java.nio.file.FileSystemException;
import tern.kernel.Internal;

/// Thrown when a process cannot continue safely and must exit. The message is one line for the
/// operator.
public final class StopException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final ExitCause exitCause;

  /// Creates an exception whose message states what went wrong.
  public StopException(String message) {
    this(ExitCause.OTHER, message);
  }

  StopException(ExitCause exitCause, String message) {
    super(message);
    this.exitCause = exitCause;
  }

  /// Creates an exception whose message is the failed operation, followed by the reason from
  /// `cause`.
  public StopException(String message, Exception cause) {
    super(message + ": " + reason(cause), cause);
    this.exitCause = ExitCause.OTHER;
  }

  @Internal
  public ExitCause exitCause() {
    return exitCause;
  }

  private static String reason(Exception e) {
    var reason = e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
    return reason == null ? e.getClass().getSimpleName() : reason;
  }
}
