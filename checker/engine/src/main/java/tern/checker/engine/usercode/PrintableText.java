package tern.checker.engine.usercode;

/// Makes text from a user's code, such as the name of a step, fit for a file or a terminal.
public final class PrintableText {
  private PrintableText() {}

  /// Returns `text` on one line, with a Unicode escape for each invisible character.
  public static String of(String text) {
    var line = new StringBuilder();
    for (int it : text.codePoints().toArray()) {
      switch (Character.getType(it)) {
        case Character.CONTROL, Character.FORMAT, Character.SURROGATE ->
            line.append("\\u%04x".formatted(it));
        default -> line.appendCodePoint(it);
      }
    }
    return line.toString();
  }
}
