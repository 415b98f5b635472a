package tern.engine.text;

import java.nio.charset.CharsetEncoder;

/// Replaces the symbols of Tern's diagrams and messages for a terminal that cannot show them.
public final class Ascii {
  private Ascii() {}

  /// Returns `text` with ASCII in the place of each character that `terminal` cannot encode.
  public static String where(CharsetEncoder terminal, CharSequence text) {
    var result = new StringBuilder();
    text.codePoints()
        .mapToObj(Character::toString)
        .forEach(it -> result.append(terminal.canEncode(it) ? it : substitute(it)));
    return result.toString();
  }

  /// Returns a substitute for one character. Those of a diagram's lines keep their width.
  private static String substitute(String character) {
    return switch (character) {
      case "│" -> "|";
      case "╎", "┊" -> ":";
      case "─", "–" -> "-";
      case "├", "┤", "┼", "╭", "╮", "╯", "╰", "†" -> "+";
      case "•" -> "*";
      case "●" -> "o";
      case "▶", "▷" -> ">";
      case "◀" -> "<";
      case "✗" -> "X";
      case "×" -> "x";
      case "‡" -> "#";
      case "“", "”", "„" -> "\"";
      case "‘", "’" -> "'";
      case "→" -> "->";
      case "←" -> "<-";
      case "∅" -> "{}";
      case "∞" -> "oo";
      case "…" -> "...";
      default -> "<U+%04X>".formatted(character.codePointAt(0));
    };
  }
}
