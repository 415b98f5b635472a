package tern.page.instead;

import java.util.function.Function;
import tern.page.BrowserTokens;
import tern.tla.json.JsonTokens;
import tern.tla.trace.BadTrace;

/// Parses a text with the browser's parser, and says what is no JSON.
public record JsonParsing(String file, String text) {
  /// What `reader` makes of it; an [IllegalArgumentException] is about the current token.
  public <T> T read(Function<JsonTokens, T> reader) {
    var json = new BrowserTokens(text);
    try {
      return reader.apply(json);
    } catch (IllegalArgumentException e) {
      throw new BadTrace(file, json.line(), String.valueOf(e.getMessage()));
    }
  }
}
