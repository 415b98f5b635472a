package tern.support;

/// An error that the user can correct, such as bad input or a broken environment. Its message is
/// one line that says what to do. The command line prints the message and exits with code 2.
public sealed class UserError extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UserError(String message) {
    super(message);
  }

  public UserError(String message, Throwable cause) {
    super(message, cause);
  }

  /// The error that a limit has ended a search which has no partial result. The question is then
  /// not decided, and a command's JSON says so.
  public static final class LimitReached extends UserError {
    private static final long serialVersionUID = 1;

    public LimitReached(String message) {
      super(message);
    }

    public LimitReached(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
