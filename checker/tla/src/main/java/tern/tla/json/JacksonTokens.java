package tern.tla.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Adapts a Jackson parser to [JsonTokens].
public record JacksonTokens(JsonParser parser) implements JsonTokens {
  @Override
  public @Nullable JsonToken nextToken() {
    return parser.nextToken();
  }

  @Override
  public JsonToken currentToken() {
    return parser.hasCurrentToken() ? parser.currentToken() : JsonToken.NOT_AVAILABLE;
  }

  @Override
  public String text() {
    return parser.getString();
  }

  @Override
  public int line() {
    return parser.currentTokenLocation().getLineNr();
  }
}
