package tern.page;

import static java.util.stream.Collectors.joining;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import tern.support.Excerpt;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// A JSON tokeniser for the browser. `JSON.parse` reports no line numbers and accepts only one
/// value, so this class splits the text into tokens. It uses `JSON.parse` to validate each
/// top-level value and to decode strings.
public final class BrowserTokens implements JsonTokens {
  private static final int MAX_DEPTH = 500;
  private static final String PUNCTUATION = "{}[]:,";

  /// The text of a token, a comma or a colon, with its line number.
  private record Piece(String text, int line) {}

  private final String source;
  private final Deque<Piece> ahead = new ArrayDeque<>();

  /// The keys seen so far in each open object, for detecting duplicates.
  private final Deque<Set<String>> names = new ArrayDeque<>();

  private int position;
  private int lines = 1;
  private Piece piece = new Piece("", 1);
  private JsonToken token = JsonToken.NOT_AVAILABLE;

  public BrowserTokens(String source) {
    this.source = source;
  }

  @Override
  public @Nullable JsonToken nextToken() {
    if (ahead.isEmpty() && !readValue()) {
      token = JsonToken.NOT_AVAILABLE;
      return null;
    }
    piece = ahead.remove();
    var after = ahead.isEmpty() ? "" : ahead.element().text();
    if (after.equals(":") || after.equals(",")) {
      ahead.remove();
    }
    token = after.equals(":") ? JsonToken.PROPERTY_NAME : kind(piece.text());
    if (token == JsonToken.START_OBJECT) {
      names.push(new HashSet<>());
    } else if (token == JsonToken.END_OBJECT) {
      names.pop();
    } else if (token == JsonToken.PROPERTY_NAME && !names.element().add(text())) {
      throw new IllegalArgumentException(Excerpt.of(piece.text()) + " occurs twice");
    }
    return token;
  }

  private static JsonToken kind(String text) {
    return switch (text.charAt(0)) {
      case '{' -> JsonToken.START_OBJECT;
      case '}' -> JsonToken.END_OBJECT;
      case '[' -> JsonToken.START_ARRAY;
      case ']' -> JsonToken.END_ARRAY;
      case '"' -> JsonToken.VALUE_STRING;
      case 't' -> JsonToken.VALUE_TRUE;
      case 'f' -> JsonToken.VALUE_FALSE;
      case 'n' -> JsonToken.VALUE_NULL;
      default ->
          text.chars().allMatch(c -> c == '-' || Character.isDigit(c))
              ? JsonToken.VALUE_NUMBER_INT
              : JsonToken.VALUE_NUMBER_FLOAT;
    };
  }

  /// Reads the next top-level JSON value and queues its tokens. A comma directly before a closing
  /// bracket is dropped. Returns false at the end of the text.
  private boolean readValue() {
    int depth = 0;
    for (var next = nextPiece(); next != null; next = depth > 0 ? nextPiece() : null) {
      var kind = kind(next.text());
      if (kind.isStructEnd() && !ahead.isEmpty() && ahead.getLast().text().equals(",")) {
        ahead.removeLast();
      }
      ahead.add(next);
      piece = ahead.element();
      if (kind.isStructStart()) {
        depth++;
      } else if (kind.isStructEnd()) {
        depth--;
      }
      if (depth > MAX_DEPTH) {
        throw new IllegalArgumentException("brackets are nested more than " + MAX_DEPTH + " deep");
      }
    }
    if (depth > 0) {
      throw new IllegalArgumentException("the JSON is cut off in the middle of an object");
    }
    if (!ahead.isEmpty() && !isJson(ahead.stream().map(Piece::text).collect(joining(" ")))) {
      throw new IllegalArgumentException("the value that starts here is not valid JSON");
    }
    return !ahead.isEmpty();
  }

  /// Consumes the next piece of the source, or returns null at its end.
  private @Nullable Piece nextPiece() {
    while (position < source.length() && source.charAt(position) <= ' ') {
      lines += source.charAt(position++) == '\n' ? 1 : 0;
    }
    if (position == source.length()) {
      return null;
    }
    int start = position;
    char first = source.charAt(position++);
    if (first == '"') {
      while (position < source.length() && source.charAt(position) != '"') {
        position += source.charAt(position) == '\\' ? 2 : 1;
      }
      position = Math.min(position + 1, source.length());
    } else if (isOfWord(first)) {
      while (position < source.length() && isOfWord(source.charAt(position))) {
        position++;
      }
    }
    return new Piece(source.substring(start, position), lines);
  }

  private static boolean isOfWord(char c) {
    return c > ' ' && PUNCTUATION.indexOf(c) < 0;
  }

  @Override
  public JsonToken currentToken() {
    return token;
  }

  @Override
  public String text() {
    return piece.text().startsWith("\"") ? decoded(piece.text()) : piece.text();
  }

  @Override
  public int line() {
    return piece.line();
  }

  @JSBody(
      params = "text",
      script = "try { JSON.parse(text); return true; } catch (e) { return false; }")
  private static native boolean isJson(String text);

  @JSBody(params = "text", script = "return JSON.parse(text);")
  private static native String decoded(String text);
}
