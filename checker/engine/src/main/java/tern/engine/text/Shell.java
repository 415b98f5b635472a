package tern.engine.text;

/// Formats the words of a command that a user can paste into a Unix shell, or on Windows into
/// `cmd.exe`.
public final class Shell {
  private Shell() {}

  /// Returns `word`, in quotes if the shell would otherwise split or expand it.
  public static String quoted(String word) {
    return System.getProperty("os.name", "").startsWith("Windows") ? forCmd(word) : forUnix(word);
  }

  private static String forUnix(String word) {
    return word.matches("[\\w./=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /// Quotes a word for `cmd.exe`. A backslash is special only before a quotation mark.
  private static String forCmd(String word) {
    return word.matches("[\\w./:=,\\\\-]+")
        ? word
        : '"' + word.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"") + '"';
  }
}
