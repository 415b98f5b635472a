package tern.harness;

import static java.util.stream.Collectors.joining;

import tern.checker.engine.Internal;

/// Escapes invisible characters in untrusted text, so that it prints safely on one line. Such text
/// may contain line breaks, terminal escape sequences, or characters that reverse the writing
/// direction.
public final class Plain {
  private static final int ZERO_WIDTH_JOINER = 0x200D;

  /// The number of characters that a Java string literal is sure to hold.
  private static final int MAX_LITERAL = 20_000;

  private Plain() {}

  /// Returns `text` with each invisible character replaced by a Java-style Unicode escape.
  public static String of(String text) {
    return of(text, "");
  }

  /// Returns `text` with each invisible character escaped, apart from the characters in `except`.
  public static String of(String text, String except) {
    if (text.codePoints().allMatch(Plain::isVisible)) {
      return text;
    }
    var plain = new StringBuilder();
    text.codePoints()
        .forEach(character -> {
          if (isVisible(character) || except.indexOf(character) >= 0) {
            plain.appendCodePoint(character);
          } else {
            plain.append(unicodeEscape(character));
          }
        });
    return plain.toString();
  }

  /// Returns a Java expression for `text`, in visible characters.
  public static String literal(String text) {
    if (text.length() > MAX_LITERAL) {
      return literal(text.substring(0, MAX_LITERAL))
          + ".concat("
          + literal(text.substring(MAX_LITERAL))
          + ")";
    }
    return quoted(text);
  }

  /// Returns `text` as a string of Java or JSON, in visible characters.
  @Internal
  public static String quoted(String text) {
    return text.codePoints().mapToObj(Plain::escaped).collect(joining("", "\"", "\""));
  }

  private static String escaped(int codePoint) {
    var text = Character.toString(codePoint);
    return switch (codePoint) {
      case '"', '\\' -> "\\" + text;
      case '\n' -> "\\n"; // the compiler would read a Unicode escape as the end of the line
      case '\r' -> "\\r";
      default ->
          isVisible(codePoint)
              ? text
              : text.chars().mapToObj("\\u%04x"::formatted).collect(joining());
    };
  }

  private static boolean isVisible(int character) {
    if (character == ZERO_WIDTH_JOINER) {
      return true; // many emoji contain it
    }
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> (character & 0xFFFE) != 0xFFFE; // each plane ends in two noncharacters
    };
  }

  private static String unicodeEscape(int character) {
    return (Character.isBmpCodePoint(character) ? "\\u%04x" : "\\U%08x").formatted(character);
  }
}
