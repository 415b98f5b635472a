package tern.tla.config;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import tern.tla.UserError;
import tern.tla.config.ConfigToken.Kind;

/// Splits a configuration into tokens, and drops its comments: `\*` to the end of the line, and
/// `(*` to `*)`, which may nest. A line ends with a line feed, a carriage return, or both.
final class ConfigLexer {
  private final IntFunction<String> place;
  private final String text;
  private int position;
  private int line = 1;

  ConfigLexer(IntFunction<String> place, String text) {
    this.place = place;
    this.text = text;
  }

  /// Returns all tokens. The last one is always of the kind `END`.
  List<ConfigToken> tokens() {
    List<ConfigToken> tokens = new ArrayList<>();
    while (skipBlank()) {
      tokens.add(next());
    }
    tokens.add(new ConfigToken(Kind.END, "", tokens.isEmpty() ? 1 : tokens.getLast().line()));
    return tokens;
  }

  private ConfigToken next() {
    char first = text.charAt(position);
    if (first == '"') {
      return string();
    }
    if (isWord(first)) {
      String word = take(wordLength());
      return new ConfigToken(isNumber(word) ? Kind.NUMBER : Kind.WORD, word, line);
    }
    if (first == '-' && position + 1 < text.length() && isWord(text.charAt(position + 1))) {
      position++;
      return new ConfigToken(Kind.NUMBER, "-" + take(wordLength()), line);
    }
    if (text.startsWith("<-", position)) {
      return new ConfigToken(Kind.SIGN, take(2), line);
    }
    if ("={},".indexOf(first) >= 0) {
      return new ConfigToken(Kind.SIGN, take(1), line);
    }
    int character = text.codePointAt(position);
    boolean visible = character > ' ' && Character.getType(character) != Character.FORMAT;
    throw error(
        "unexpected "
            + (visible
                ? text.substring(position, position + Character.charCount(character))
                : "character U+%04X".formatted(character)));
  }

  private ConfigToken string() {
    StringBuilder content = new StringBuilder();
    int end = position + 1;
    while (end < text.length() && text.charAt(end) != '"' && !isLineEnd(end)) {
      boolean escaped = text.charAt(end) == '\\' && end + 1 < text.length() && !isLineEnd(end + 1);
      end += escaped ? 1 : 0;
      content.append(escaped ? unescaped(text.charAt(end)) : text.charAt(end));
      end++;
    }
    if (end == text.length() || isLineEnd(end)) {
      throw error("unterminated string");
    }
    position = end + 1;
    return new ConfigToken(Kind.STRING, content.toString(), line);
  }

  /// Returns the character that a backslash followed by `letter` denotes in TLA+.
  private static char unescaped(char letter) {
    return switch (letter) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'f' -> '\f';
      default -> letter;
    };
  }

  private boolean isLineEnd(int at) {
    return text.charAt(at) == '\n' || text.charAt(at) == '\r';
  }

  /// Advances by one character and updates the line number.
  private void advance() {
    boolean both = text.startsWith("\r\n", position);
    line += !both && isLineEnd(position) ? 1 : 0;
    position++;
  }

  private int wordLength() {
    int end = position;
    while (end < text.length() && isWord(text.charAt(end))) {
      end++;
    }
    return end - position;
  }

  private String take(int length) {
    String taken = text.substring(position, position + length);
    position += length;
    return taken;
  }

  /// Skips whitespace and comments, and returns whether a token follows.
  private boolean skipBlank() {
    while (position < text.length()) {
      if (text.startsWith("\\*", position)) {
        while (position < text.length() && !isLineEnd(position)) {
          position++;
        }
      } else if (text.startsWith("(*", position)) {
        skipBlockComment();
      } else if (isBlank(text.charAt(position))) {
        advance();
      } else {
        return true;
      }
    }
    return false;
  }

  private void skipBlockComment() {
    int begin = line;
    int depth = 0;
    do {
      if (text.startsWith("(*", position)) {
        depth++;
        position += 2;
      } else if (text.startsWith("*)", position)) {
        depth--;
        position += 2;
      } else if (position < text.length()) {
        advance();
      } else {
        throw new UserError(place.apply(begin) + ": unterminated comment");
      }
    } while (depth > 0);
  }

  private UserError error(String message) {
    return new UserError(place.apply(line) + ": " + message);
  }

  /// Whether a character is whitespace. This includes non-breaking spaces, which occur in text
  /// copied from a web page or a word processor.
  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  private static boolean isWord(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  }

  private static boolean isNumber(String word) {
    return word.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
