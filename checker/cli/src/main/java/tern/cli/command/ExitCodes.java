package tern.cli.command;

/// The exit codes of `tern`.
public final class ExitCodes {
  /// The result is as expected.
  public static final int HOLDS = 0;

  /// A violation or a difference was found.
  public static final int VIOLATED = 1;

  /// The input is bad, the environment is broken, or the result is not decided.
  public static final int BROKEN = 2;

  private ExitCodes() {}
}
