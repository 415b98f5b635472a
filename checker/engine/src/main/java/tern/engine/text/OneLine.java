package tern.engine.text;

import static java.util.stream.Collectors.joining;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sanitises error messages that may quote user input. The result is one line of bounded length,
/// without control characters that a terminal would interpret.
public final class OneLine {
  private static final int MAX_NAME = 80;
  private static final int MAX_WORD = 400;
  private static final int MAX_LINE = 2000;
  private static final String ELLIPSIS = "...";
  private static final Pattern LONG_WORD = Pattern.compile("\\S{" + (MAX_WORD + 1) + ",}+");

  private OneLine() {}

  /// Returns `message` as one sanitised line. Overlong text is cut in the middle, because a message
  /// has its location at the beginning and its cause at the end.
  public static String of(String message) {
    String line = Plain.of(message.lines().map(String::strip).collect(joining(" ")));
    String words =
        LONG_WORD
            .matcher(line)
            .replaceAll(word -> Matcher.quoteReplacement(shorten(word.group(), MAX_WORD)));
    return shorten(words, MAX_LINE);
  }

  /// Returns a user-supplied name, sanitised and shortened for quoting in a message.
  public static String name(String text) {
    return Plain.of(shorten(text, MAX_NAME));
  }

  /// Shortens `text` to at most `length` characters by replacing its middle with an ellipsis.
  private static String shorten(String text, int length) {
    if (text.length() <= length) {
      return text;
    }
    int half = (length - ELLIPSIS.length()) / 2;
    int head = Character.isHighSurrogate(text.charAt(half - 1)) ? half - 1 : half;
    int tail = text.length() - half;
    return text.substring(0, head)
        + ELLIPSIS
        + text.substring(Character.isLowSurrogate(text.charAt(tail)) ? tail + 1 : tail);
  }
}
