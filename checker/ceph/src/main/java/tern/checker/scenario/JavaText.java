package tern.checker.scenario;

import tern.harness.Plain;

/// Text in Java source, in which a backslash and a `u` begin a character wherever they stand, even
/// in a comment.
final class JavaText {
  private JavaText() {}

  /// A text as a part of one line of a comment.
  static String comment(String text) {
    return Plain.of(text).replace("\\", "\\\\");
  }

  /// The literal of a text.
  static String literal(String text) {
    var literal = new StringBuilder("\"");
    text.chars()
        .forEach(c -> {
          switch (c) {
            case '"' -> literal.append("\\\"");
            case '\\' -> literal.append("\\\\");
            case '\n' -> literal.append("\\n");
            case '\r' -> literal.append("\\r");
            default -> literal.append(c < ' ' ? "\\%03o".formatted(c) : String.valueOf((char) c));
          }
        });
    return literal.append('"').toString();
  }
}
