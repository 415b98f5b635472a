package tern.tla.config;

import tern.support.Excerpt;

/// A token of a TLC configuration.
///
/// @param text the token as written
/// @param start the index of the token's first character in the file
public record ConfigToken(Kind kind, String text, int line, int start) {
  enum Kind {
    WORD,
    NUMBER,
    STRING,
    SIGN,
    OPERATOR,
    END
  }

  public boolean is(String sign) {
    return text.equals(sign);
  }

  boolean isKeyword() {
    return Keywords.has(text);
  }

  /// Whether this token can name a constant or an operator.
  boolean isName() {
    return kind == Kind.WORD && !isKeyword();
  }

  /// Whether this token is a number or a name with a minus sign.
  boolean isNegative() {
    return kind == Kind.NUMBER && text.startsWith("-");
  }

  boolean hasEscape() {
    return kind == Kind.STRING && text.contains("\\");
  }

  /// Returns the text without its minus sign.
  String unsigned() {
    return isNegative() ? text.substring(1) : text;
  }

  /// Returns the index in the file that follows the token's last character.
  int end() {
    return start + text.length();
  }

  /// Returns this token in the form in which error messages quote it.
  public String shown() {
    return kind == Kind.END ? "the end of the file" : Excerpt.of(text);
  }
}
