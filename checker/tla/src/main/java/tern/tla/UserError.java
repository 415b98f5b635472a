package tern.tla;

/// An error that the user can correct, such as bad input or a broken environment. Its message is
/// one line that says what to do. The command line prints the message and exits with code 2.
public final class UserError extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UserError(String message) {
    super(message);
  }

  public UserError(String message, Throwable cause) {
    super(message, cause);
  }
}
