package tern.tla.config;

/// A token of a TLC configuration.
///
/// @param text the token as written; for a string, its contents without the quotes
public record ConfigToken(Kind kind, String text, int line) {
  enum Kind {
    WORD,
    NUMBER,
    STRING,
    SIGN,
    END
  }

  public boolean is(String sign) {
    return kind != Kind.STRING && text.equals(sign);
  }

  /// Whether this token can name a constant or an operator.
  boolean isName() {
    return kind == Kind.WORD && !Keywords.has(text);
  }

  /// Returns this token in the form in which error messages quote it.
  public String shown() {
    return switch (kind) {
      case STRING -> '"' + Excerpt.of(text) + '"';
      case END -> "the end of the file";
      case WORD, NUMBER, SIGN -> Excerpt.of(text);
    };
  }
}
