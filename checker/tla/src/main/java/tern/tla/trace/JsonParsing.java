package tern.tla.trace;

import static java.util.Objects.requireNonNull;

import java.io.Reader;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.support.TextFiles;
import tern.tla.json.JacksonTokens;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/// Parses JSON with Jackson, and converts errors into a [TraceFormatException] with a readable
/// message. The build of Tern that runs in a browser replaces this class.
///
/// Nesting is limited to 500 levels and strings to 10,000 characters, far more than any state
/// needs.
record JsonParsing(String file, String text) {
  private static final int MAX_DEPTH = 500;
  private static final int MAX_TOKEN_LENGTH = 10_000;

  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_DEPTH)
                          .maxStringLength(MAX_TOKEN_LENGTH)
                          .maxNameLength(MAX_TOKEN_LENGTH)
                          .maxNumberLength(MAX_TOKEN_LENGTH)
                          .build())
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                  .build())
          .build();

  private static final String CUT_OFF = "the JSON is cut off in the middle of an object";
  private static final Pattern DUPLICATE = Pattern.compile("Duplicate Object property (\".*\")");

  private static final Pattern STEP = Pattern.compile("\\s*\\{\\s*\"(?:action|state|tern)\".*");

  /// Matches the parts of Jackson's messages that concern the parser and not the input.
  private static final Pattern PARSER_DETAILS =
      Pattern.compile(
          "(?s) \\((?:start marker|for \\w+ starting|not recognized).*|, from `[^`]*`|: enable `.*|\n.*");

  <T> T read(Function<JsonTokens, T> reader) {
    try (JsonParser json = JSON.createParser(text)) {
      return convertingErrors(
          file,
          json,
          number -> text.lines().skip(number - 1L).findFirst().orElse(""),
          () -> Integer.MAX_VALUE,
          () -> reader.apply(new JacksonTokens(json)));
    }
  }

  static JsonParser parser(Reader text) {
    return JSON.createParser(text);
  }

  /// Runs `reader`, which takes tokens from `json`, and converts its errors.
  ///
  /// @param lines returns the text of a line near the parser's position
  /// @param lastLine returns the last line for which an error may be reported
  static <T extends @Nullable Object> T convertingErrors(
      String file,
      JsonParser json,
      IntFunction<String> lines,
      IntSupplier lastLine,
      Supplier<T> reader) {
    try {
      return reader.get();
    } catch (JacksonIOException e) {
      throw TextFiles.unreadable(file, requireNonNull(e.getCause()));
    } catch (IllegalArgumentException e) {
      int line = json.currentTokenLocation().getLineNr();
      requireWhole(file, lines, line);
      throw new TraceFormatException(file, line, String.valueOf(e.getMessage()));
    } catch (JacksonException e) {
      TokenStreamLocation place =
          e.getLocation() == null ? json.currentLocation() : e.getLocation();
      int line = Math.min(place.getLineNr(), lastLine.getAsInt());
      requireWhole(file, lines, line);
      throw new TraceFormatException(
          file, line, problem(e, place, json.streamReadContext().inRoot()));
    }
  }

  /// Throws a [TraceFormatException] if a parse error was caused by a truncated step on one of the
  /// two preceding lines. The parser reads the next step as part of the truncated one, so it
  /// reports the error up to two lines late.
  ///
  /// @param found the line on which the parser reported the error
  private static void requireWhole(String file, IntFunction<String> lines, int found) {
    for (int line = Math.max(1, found - 2); line < found; line++) {
      if (STEP.matcher(lines.apply(line)).matches()
          && STEP.matcher(lines.apply(line + 1)).matches()
          && !isWhole(lines.apply(line))) {
        throw new TraceFormatException(file, line, CUT_OFF);
      }
    }
  }

  private static boolean isWhole(String line) {
    try {
      JSON.readTree(line);
      return true;
    } catch (JacksonException ignored) {
      return false;
    }
  }

  private static String problem(JacksonException e, TokenStreamLocation place, boolean atRoot) {
    String message = PARSER_DETAILS.matcher(String.valueOf(e.getOriginalMessage())).replaceAll("");
    Matcher duplicate = DUPLICATE.matcher(message);
    if (e instanceof UnexpectedEndOfInputException) {
      return CUT_OFF;
    }
    if (message.contains("CTRL-CHAR, code 10)") || message.contains("CTRL-CHAR, code 13)")) {
      return "the line ends in the middle of a string";
    }
    if (e instanceof StreamConstraintsException) {
      return message.contains("nesting")
          ? "brackets are nested more than " + MAX_DEPTH + " deep"
          : "a string or a number is longer than " + MAX_TOKEN_LENGTH + " characters";
    }
    if (duplicate.matches()) {
      return JsonSource.brief(duplicate.group(1)) + " occurs twice";
    }
    if (atRoot && message.startsWith("Unexpected character (','")) {
      return "a comma between two objects that are not in an array";
    }
    return "invalid JSON at column " + place.getColumnNr() + ": " + message;
  }
}
