package tern.tla.support;

/// Formats the words of a command that a user can paste into a shell.
public final class Shell {
  private Shell() {}

  /// Returns `word`, in single quotes if the shell would otherwise split or expand it.
  public static String quoted(String word) {
    return word.matches("[\\w./=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
