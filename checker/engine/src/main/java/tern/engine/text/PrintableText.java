package tern.engine.text;

import static java.util.stream.Collectors.joining;

import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/// Escapes the invisible characters in untrusted text, for a terminal or a file.
public final class PrintableText {
  private static final int ZERO_WIDTH_JOINER = 0x200D;

  private PrintableText() {}

  /// Returns `text` with each invisible character escaped, apart from the characters in `except`.
  public static String of(String text, String except) {
    return escape(
        text,
        it -> isVisible(it) || except.indexOf(it) >= 0,
        it -> (Character.isBmpCodePoint(it) ? "\\u%04x" : "\\U%08x").formatted(it));
  }

  /// Returns a step's name as files store it. This form must not change, although it escapes
  /// slightly different characters than [#of].
  public static String ofStep(String name) {
    return escape(name, it -> !isControlOrFormat(it), "\\u%04x"::formatted);
  }

  /// Returns lines of JSON with the same meaning, in visible characters.
  public static String ofJson(String json) {
    return escape(json, it -> isVisible(it) || it == '\n', PrintableText::inString);
  }

  /// Returns `text` as a string of Java or JSON, in visible characters.
  public static String quoted(String text) {
    IntPredicate kept = it -> isVisible(it) && it != '"' && it != '\\';
    return '"' + escape(text, kept, PrintableText::inString) + '"';
  }

  /// Returns `text` with an escape sequence in place of each character that is not `kept`.
  private static String escape(String text, IntPredicate kept, IntFunction<String> sequence) {
    return text.codePoints().allMatch(kept)
        ? text
        : text.codePoints()
            .mapToObj(it -> kept.test(it) ? asText(it) : sequence.apply(it))
            .collect(joining());
  }

  private static String inString(int character) {
    var text = asText(character);
    return switch (character) {
      case '"', '\\' -> "\\" + text;
      case '\n' -> "\\n"; // the compiler would read a Unicode escape as the end of the line
      case '\r' -> "\\r";
      default -> text.chars().mapToObj("\\u%04x"::formatted).collect(joining());
    };
  }

  /// Replaces `Character.toString(int)`, which the page's compiler lacks.
  private static String asText(int character) {
    return new String(Character.toChars(character));
  }

  private static boolean isVisible(int character) {
    if (character == ZERO_WIDTH_JOINER) {
      return true; // many emoji contain it
    }
    int type = Character.getType(character);
    return !isControlOrFormat(character)
        && type != Character.LINE_SEPARATOR
        && type != Character.PARAGRAPH_SEPARATOR
        && (character & 0xFFFE) != 0xFFFE; // each plane ends in two noncharacters
  }

  /// Whether a character is a control or format character, or half of a surrogate pair.
  private static boolean isControlOrFormat(int character) {
    int type = Character.getType(character);
    return type == Character.CONTROL || type == Character.FORMAT || type == Character.SURROGATE;
  }
}
