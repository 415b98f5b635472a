package tern.checker.scenario;

import tern.harness.Plain;

/// Escapes text for generated Java source. A backslash followed by `u` starts a Unicode escape
/// anywhere in the source, even in a comment.
public final class JavaText {
  private JavaText() {}

  /// Escapes text for use within one line of a comment.
  public static String comment(String text) {
    return Plain.of(text).replace("\\", "\\\\");
  }

  /// Returns a string literal with the given value.
  public static String literal(String text) {
    var literal = new StringBuilder("\"");
    text.chars()
        .forEach(c -> {
          switch (c) {
            case '"' -> literal.append("\\\"");
            case '\\' -> literal.append("\\\\");
            case '\n' -> literal.append("\\n");
            case '\r' -> literal.append("\\r");
            default ->
                literal.append(
                    c < ' ' ? "\\%03o".formatted(c) : Plain.of(String.valueOf((char) c)));
          }
        });
    return literal.append('"').toString();
  }
}
