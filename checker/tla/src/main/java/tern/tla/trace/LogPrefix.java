package tern.tla.trace;

/// The prefix that a log or a quotation puts before each line of a program's output, such as a
/// time, a name or `>`.
///
/// Two prefixes count as the same if they differ only in numbers and whitespace. The prefix found
/// on one line can therefore be recognised on the others, whatever the log's format.
record LogPrefix(String text) {
  static final LogPrefix NONE = new LogPrefix("");

  /// Returns the index in `line` at which this prefix ends, or 0 if the line does not have the
  /// prefix.
  int end(String line) {
    int at = 0;
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i);
      if (Character.isWhitespace(c)) {
        int next = blanks(line, at);
        i = blanks(text, i);
        if (next == at && at > 0 && at < line.length()) {
          return 0;
        }
        at = next;
      } else if (isDigit(c)) {
        int next = number(line, at);
        if (next == at) {
          return 0;
        }
        i = number(text, i);
        at = next;
      } else if (at < line.length() && isSame(c, line.charAt(at))) {
        i++;
        at++;
      } else {
        return 0;
      }
    }
    return at;
  }

  /// Whether two characters of a prefix match. A dash matches a colon, because grep marks matching
  /// lines with a colon and context lines with a dash.
  private static boolean isSame(char c, char other) {
    return c == other || (c == ':' && other == '-');
  }

  private static int blanks(String text, int at) {
    int end = at;
    while (end < text.length() && Character.isWhitespace(text.charAt(end))) {
      end++;
    }
    return end;
  }

  /// Returns the index just after the number that begins at `at`, such as `17`, `17.25` or `17,25`.
  /// The fraction is optional, because logs omit it when it is zero.
  private static int number(String text, int at) {
    int end = digits(text, at);
    boolean fraction =
        end > at
            && end + 1 < text.length()
            && (text.charAt(end) == '.' || text.charAt(end) == ',')
            && isDigit(text.charAt(end + 1));
    return fraction ? digits(text, end + 1) : end;
  }

  private static int digits(String text, int at) {
    int end = at;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
