package tern.tla.config;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tern.support.UserError;
import tern.tla.config.ConfigToken.Kind;

/// Splits a configuration into tokens, and drops its comments: `\*` to the end of the line, and
/// `(*` to `*)`, which may nest. A line ends with a line feed, a carriage return, or both.
final class ConfigLexer {
  /// The characters of TLA+'s infix operators, which a configuration may replace.
  private static final String OPERATORS = "+-*/\\&|%^#$<>@.:~=";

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
    int last = tokens.isEmpty() ? 1 : tokens.getLast().line();
    tokens.add(new ConfigToken(Kind.END, "", last, position));
    return tokens;
  }

  private ConfigToken next() {
    char first = text.charAt(position);
    if (first == '"') {
      return string();
    }
    if (isWord(first)) {
      int end = wordEnd(position);
      return take(isNumber(text.substring(position, end)) ? Kind.NUMBER : Kind.WORD, end);
    }
    if ((first == '-' || first == '\\') && wordEnd(position + 1) > position + 1) {
      return take(first == '-' ? Kind.NUMBER : Kind.OPERATOR, wordEnd(position + 1));
    }
    if (Stream.of("<-", "<<", ">>").anyMatch(it -> text.startsWith(it, position))) {
      return take(Kind.SIGN, position + 2);
    }
    if ("={},()[]!".indexOf(first) >= 0) {
      return take(Kind.SIGN, position + 1);
    }
    if (text.startsWith("..-", position)) { // an interval up to a negative number
      return take(Kind.OPERATOR, position + 2);
    }
    int end = position;
    while (end < text.length()
        && OPERATORS.indexOf(text.charAt(end)) >= 0
        && !text.startsWith("<-", end)) {
      end++;
    }
    if (end > position) {
      return take(Kind.OPERATOR, end);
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
    int end = position + 1;
    while (end < text.length() && text.charAt(end) != '"' && !isLineEnd(end)) {
      boolean escaped = text.charAt(end) == '\\' && end + 1 < text.length() && !isLineEnd(end + 1);
      end += escaped ? 2 : 1;
    }
    if (end == text.length() || isLineEnd(end)) {
      throw error("unterminated string");
    }
    return take(Kind.STRING, end + 1);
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

  private int wordEnd(int start) {
    int end = start;
    while (end < text.length() && isWord(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private ConfigToken take(Kind kind, int end) {
    ConfigToken token = new ConfigToken(kind, text.substring(position, end), line, position);
    position = end;
    return token;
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
