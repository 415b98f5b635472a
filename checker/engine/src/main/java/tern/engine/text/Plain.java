package tern.engine.text;

/// Escapes invisible characters in untrusted text, so that it prints safely on one line. Such text
/// may contain line breaks, terminal escape sequences, or characters that reverse the writing
/// direction.
public final class Plain {
  /// The number of characters that a Java string literal is sure to hold.
  private static final int MAX_LITERAL = 20_000;

  private Plain() {}

  /// Returns `text` with each invisible character replaced by a Java-style Unicode escape.
  public static String of(String text) {
    return of(text, "");
  }

  /// Returns `text` with each invisible character escaped, apart from the characters in `except`.
  public static String of(String text, String except) {
    return PrintableText.of(text, except);
  }

  /// Returns a Java expression for `text`, in visible characters.
  public static String literal(String text) {
    if (text.length() > MAX_LITERAL) {
      return literal(text.substring(0, MAX_LITERAL))
          + ".concat("
          + literal(text.substring(MAX_LITERAL))
          + ")";
    }
    return PrintableText.quoted(text);
  }
}
