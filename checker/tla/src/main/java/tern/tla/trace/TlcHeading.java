package tern.tla.trace;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The heading line of a state in TLC's text output. Its format depends on TLC's option `-tool`:
///
/// | without `-tool` | with `-tool` |
/// |---|---|
/// | `State 2: <ExportDir line 15, ...>` | `2: <ExportDir line 15, ...>` |
/// | `State 5: Stuttering` | `5: Stuttering` |
/// | `Back to state 2: <ExportDir line 15, ...>` | `2: Back to state: <ExportDir line 15, ...>` |
///
/// The text after the state's number is the title. TLC's depth-first search prints no titles, and
/// its simulator writes `STATE_2 ==`. For an initial state that violates a property, the error
/// message serves as the heading.
///
/// @param start the index in the line at which the heading begins, after any log prefix
/// @param title the text after the number
record TlcHeading(Kind kind, int number, int start, String title) {
  enum Kind {
    STATE,
    /// The behaviour stays in its last state forever.
    STUTTERING,
    /// The behaviour loops back to an earlier state.
    BACK
  }

  private static final String REST = "(?<title><.*|Stuttering.*|\\**\\s*)$";
  private static final Pattern STATE =
      Pattern.compile("(?<![A-Za-z])State (?<number>\\d{1,9}+):\\**\\s*+" + REST);
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?<![\\w.,]|\\d\\d:\\d\\d:)(?<number>\\d{1,9}+): (?<title><.*|Stuttering.*|Back to state.*)$");
  private static final Pattern BACK =
      Pattern.compile("(?<![A-Za-z])Back to state (?<number>\\d{1,9}+)(?<title>:.*|\\s*)$");
  private static final Pattern MODULE =
      Pattern.compile("(?<![A-Za-z])STATE_(?<number>\\d{1,9}+)\\s*+==(?<title>)");
  private static final Pattern INITIAL =
      Pattern.compile(
          "(?:Error: )?(?:Invariant|Property) \\S++ is violated by the initial state:(?<title>)");

  /// A pattern for text that ends in an ordinary word. It distinguishes sentences from state
  /// headings: a line that ends in a word followed by `State 2:` is taken to be a sentence.
  private static final Pattern PROSE = Pattern.compile("(?:^|\\s)\\p{L}+\\s+$");

  /// Parses `line` as a heading, or returns null if it is not one.
  static @Nullable TlcHeading of(String line) {
    if (line.indexOf(':') < 0 && !line.contains("tate ") && !line.contains("STATE_")) {
      return null;
    }
    TlcHeading heading = find(BACK, Kind.BACK, line);
    heading = heading != null ? heading : state(line);
    heading = heading != null ? heading : find(MODULE, Kind.STATE, line);
    heading = heading != null ? heading : find(NUMBER, Kind.STATE, line);
    return heading != null || !line.contains(" by the initial state:") ? heading : initial(line);
  }

  /// Whether this is the heading of the first state of a trace.
  boolean isFirst() {
    return kind == Kind.STATE && number == 1;
  }

  private static @Nullable TlcHeading state(String line) {
    TlcHeading heading = find(STATE, Kind.STATE, line);
    return heading != null
            && heading.title.isBlank()
            && PROSE.matcher(line.substring(0, heading.start)).find()
        ? null
        : heading;
  }

  private static @Nullable TlcHeading initial(String line) {
    Matcher found = INITIAL.matcher(line);
    return found.find() ? new TlcHeading(Kind.STATE, 1, found.start(), "") : null;
  }

  private static @Nullable TlcHeading find(Pattern pattern, Kind kind, String line) {
    Matcher found = pattern.matcher(line);
    if (!found.find()) {
      return null;
    }
    String title = found.group("title");
    int number = Integer.parseInt(found.group("number"));
    return new TlcHeading(kindOf(title, kind), number, found.start(), title);
  }

  private static Kind kindOf(String title, Kind otherwise) {
    if (title.startsWith("Stuttering")) {
      return Kind.STUTTERING;
    }
    return title.startsWith("Back to state") ? Kind.BACK : otherwise;
  }
}
