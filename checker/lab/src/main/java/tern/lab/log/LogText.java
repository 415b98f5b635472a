package tern.lab.log;

import static tern.lab.log.LogEntry.NO_RANK;

import java.util.Map;
import java.util.Optional;

/// Reads numbers and phrases from the text of a line, and names ranks for a report.
final class LogText {
  /// The number of digits that always fit into a `long`.
  private static final int MAX_DIGITS = 18;

  private LogText() {}

  /// Returns the number that directly follows the first `key` in `text`, or -1.
  static long numberAfter(String text, String key) {
    int index = text.indexOf(key);
    if (index < 0) {
      return -1;
    }
    int start = index + key.length();
    int limit = Math.min(text.length(), start + MAX_DIGITS);
    int end = start;
    while (end < limit && Character.isDigit(text.charAt(end))) {
      end++;
    }
    return end == start ? -1 : Long.parseLong(text, start, end, 10);
  }

  /// Returns the rank that directly follows the first `key` in `text`, or [LogEntry#NO_RANK].
  static int rankAfter(String text, String key) {
    long number = numberAfter(text, key);
    return number < 0 ? NO_RANK : (int) number;
  }

  /// Returns the meaning of a phrase that `text` contains.
  static Optional<String> meaning(Map<String, String> phrases, String text) {
    for (var phrase : phrases.entrySet()) {
      if (text.contains(phrase.getKey())) {
        return Optional.of(phrase.getValue());
      }
    }
    return Optional.empty();
  }

  /// Returns a rank's name, such as `r1`, or `r?` if it is not known.
  static String rankName(int rank) {
    return rank < 0 ? "r?" : "r" + rank;
  }
}
