package tern.engine.store;

/// Thrown when a checkpoint file cannot be read, written or used. The message is one line that
/// names the file.
public final class CheckpointException extends RuntimeException {
  private static final long serialVersionUID = 1;

  CheckpointException(String message) {
    super(message);
  }

  public CheckpointException(String message, Throwable cause) {
    super(message, cause);
  }
}
