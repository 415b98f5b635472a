package tern.tla.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/// A cursor over the tokens of a JSON text. Not thread-safe.
public interface JsonTokens {
  /// Advances to the next token and returns it, or returns null at the end of the text.
  @Nullable JsonToken nextToken();

  /// Returns the current token.
  JsonToken currentToken();

  /// Returns the text of the current token: a name, a string without its quotes, or a number.
  String text();

  /// Returns the line number of the current token, from 1.
  int line();

  /// Advances to the last token of the value that begins at the current token.
  default void skipChildren() {
    int depth = currentToken().isStructStart() ? 1 : 0;
    while (depth > 0 && nextToken() != null) {
      if (currentToken().isStructStart()) {
        depth++;
      } else if (currentToken().isStructEnd()) {
        depth--;
      }
    }
  }
}
