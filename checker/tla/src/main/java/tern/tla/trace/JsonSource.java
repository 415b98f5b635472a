package tern.tla.trace;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tern.support.Excerpt;
import tern.tla.json.JsonTokens;

/// The text of a trace in JSON. An error in it is reported as a [TraceFormatException] with the
/// line number.
///
/// Terminal colour codes, Markdown code fences and trailing commas are ignored.
final class JsonSource {
  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");
  private static final Pattern FENCE = Pattern.compile("(?m)^[ \t]*(?:```|~~~).*$");
  private static final Pattern START = Pattern.compile("\\s*(?:\\{|\\[\\s*[{\\[])");
  private static final Pattern TRACE =
      Pattern.compile("\\{\\s*\"(?:tern|#meta|vars|states|counterexample)\"\\s*:");

  /// The maximum number of characters of the input that an error message quotes.
  private static final int EXCERPT_LENGTH = 60;

  private final String file;
  private final String text;

  private JsonSource(String file, String text) {
    this.file = file;
    this.text = text;
  }

  /// Whether a text appears to be a trace in JSON, even if other text precedes the JSON.
  static boolean looksLikeTrace(String text) {
    String json = clean(text);
    return START.matcher(json).lookingAt()
        || (TRACE.matcher(json).find() && !json.contains("State 1:"));
  }

  /// Creates a `JsonSource` from `text`, the contents of `file`, and checks that the text begins
  /// with JSON.
  static JsonSource of(String file, String text) {
    JsonSource source = new JsonSource(file, clean(text));
    source.requireStart();
    return source;
  }

  private static String clean(String text) {
    return withoutWrapping(text).stripTrailing();
  }

  /// Removes colour codes and code fences, but no line break.
  static String withoutWrapping(String text) {
    String json = text;
    if (json.indexOf('\u001b') >= 0) {
      json = COLOUR.matcher(json).replaceAll("");
    }
    if (json.contains("```") || json.contains("~~~")) {
      json = FENCE.matcher(json).replaceAll("");
    }
    return json;
  }

  private void requireStart() {
    if (!START.matcher(text).lookingAt()) {
      List<String> lines = List.of(text.split("\r\n?|\n", -1));
      int line = 1 + (int) lines.stream().takeWhile(String::isBlank).count();
      String first = lines.get(line - 1);
      Matcher trace = TRACE.matcher(first);
      throw new TraceFormatException(
          file,
          line,
          "expected JSON, found "
              + brief(trace.find() ? first.substring(0, trace.start()) : first));
    }
  }

  boolean has(String part) {
    return text.contains(part);
  }

  /// Applies `reader` to the tokens of this JSON text, and returns its result. An
  /// [IllegalArgumentException] from the reader becomes a `TraceFormatException` that names the
  /// line of the current token.
  <T> T read(Function<JsonTokens, T> reader) {
    return new JsonParsing(file, text).read(reader);
  }

  /// Returns the beginning of a text on one line, for an error message.
  static String brief(String text) {
    return excerpt(text.strip());
  }

  /// Like [#brief], but in quotes, and with any spaces around the text.
  static String quoted(String text) {
    return '"' + excerpt(text) + '"';
  }

  private static String excerpt(String text) {
    return Excerpt.of(text.replaceAll("\\p{Cntrl}", "?"), EXCERPT_LENGTH);
  }
}
