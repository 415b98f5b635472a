package tern.page.substitutes;

import java.util.function.Function;
import tern.page.BrowserTokens;
import tern.tla.json.JsonTokens;
import tern.tla.trace.TraceFormatException;

/// The browser's substitute for the Jackson-based JSON parser. Reports an error as a
/// [TraceFormatException] with its line number.
public record JsonParsing(String file, String text) {
  /// Applies `reader` to the tokens and returns its result. An [IllegalArgumentException] is
  /// reported at the line of the current token.
  public <T> T read(Function<JsonTokens, T> reader) {
    var json = new BrowserTokens(text);
    try {
      return reader.apply(json);
    } catch (IllegalArgumentException e) {
      throw new TraceFormatException(file, json.line(), String.valueOf(e.getMessage()));
    }
  }
}
