package tern.cli.command;

/// The exit codes of `tern`, one for each verdict.
public final class ExitCodes {
  /// The result is as expected.
  public static final int PASSED = 0;

  /// A violation or a difference was found.
  public static final int VIOLATED = 1;

  /// A doubt remains, or bad input or a broken environment has prevented an answer.
  public static final int NOT_DECIDED = 2;

  private ExitCodes() {}
}
