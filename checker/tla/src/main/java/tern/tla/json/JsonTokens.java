package tern.tla.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/// The tokens of a text in JSON, one after the other. Not thread-safe.
public interface JsonTokens {
  /// Goes on to the next token; null at the end of the text.
  @Nullable JsonToken nextToken();

  /// The token that it stands at.
  JsonToken currentToken();

  /// The text of that token: a name, a string without its quotes, a number.
  String text();

  /// The line of that token, from 1.
  int line();

  /// Goes on to the last token of the value that begins here.
  default void skipChildren() {
    int depth = currentToken().isStructStart() ? 1 : 0;
    while (depth > 0 && nextToken() != null) {
      depth += currentToken().isStructStart() ? 1 : currentToken().isStructEnd() ? -1 : 0;
    }
  }
}
