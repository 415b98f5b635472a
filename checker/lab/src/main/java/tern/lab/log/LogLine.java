package tern.lab.log;

import static java.lang.Integer.parseInt;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/// The line that a [DaemonLog] is reading, which a filter can inspect before any string is made.
/// Ceph writes `TIME THREAD LEVEL TEXT`; a container, the journal or a tracker may add a prefix.
public final class LogLine {
  private static final int MAX_PREFIX_LENGTH = 300;
  private static final int MIN_THREAD_DIGITS = 8;
  private static final int MAX_LEVEL_DIGITS = 2;
  private static final int MAX_RANK_DIGITS = 9;

  /// A length that a line with a whole dirfrag or inode always exceeds.
  private static final int MAX_WRAPPED_LENGTH = 82;

  /// The end of the number before each line of a dump of recent events, such as `-12> `.
  private static final Pattern DUMP_PREFIX = Pattern.compile("\\d(>|&gt;) $");

  /// The prefix of a line without Ceph's header. All parts are optional: a mail's quotation marks,
  /// the journal's time and source, and a container's word `debug`.
  private static final Pattern PREFIX =
      Pattern.compile(
          "(?:> ?)*+"
              + "(?:(?:(?<month>[A-Z][a-z]{2}) +(?<day>\\d\\d?) (?<time>[\\d:.]{8,})"
              + "|(?<isoTime>\\d{4}-\\S{15,})) (?:std\\w+ [FP]|\\S+ \\S+:) )?(?:debug )?");

  private final Cursor cursor = new Cursor();
  private final TimeParser times = new TimeParser();

  /// The lines around this one. The block holds one character for each byte of the file, and so
  /// allows the JDK's fast searches.
  private String block = "";

  // The indexes in the block of the parts of `HEADER LEVEL mds.RANK.SUBSYSTEM MESSAGE`, whose text
  // begins with `mds.`. If the text names no rank, the message is the whole text.
  private int lineStart;
  private int textStart;
  private int subsystemStart;
  private int messageStart;
  private int end;

  /// The start of the line up to its level, which the next line usually shares; empty if the line
  /// lacks Ceph's header.
  private String header = "";

  private int level;
  private boolean namesRank;
  private boolean isDumped;

  // A line that lacks one of these keeps that of the line before it.
  private long micros = LogEntry.NO_TIME;
  private String thread = "";
  private int rank = LogEntry.NO_RANK;

  /// Moves to the line from `start` to `stop` of `lines`.
  void parse(String lines, int start, int stop) {
    block = lines;
    lineStart = start;
    end = stop > start && lines.charAt(stop - 1) == '\r' ? stop - 1 : stop;
    cursor.enter(block, start, end);
    if ((hasHeader() && block.startsWith(header, start)) || findHeader()) {
      readLevel();
    } else {
      readPrefix();
    }
    readRank();
    if (!hasHeader() && (isFrom("locker") || (isFrom("mig") && !contains("nicely")))) {
      level = contains("acquire_locks") ? 10 : 7; // the journal omits the level
    }
    findMessage();
  }

  private boolean hasHeader() {
    return !header.isEmpty();
  }

  /// Reads the time and the thread after any prefix, and returns whether the line has them.
  private boolean findHeader() {
    for (int start = lineStart; start < Math.min(end, lineStart + MAX_PREFIX_LENGTH); start++) {
      if (!isInWord(start) && readHeader(start)) {
        return true;
      }
    }
    return false;
  }

  /// Whether an index follows a letter. A time there is a file's, as in `m2020-`, unless the letter
  /// ends a terminal's colour code, as in `[31m`.
  private boolean isInWord(int index) {
    return index > lineStart
        && Character.isLetter(block.charAt(index - 1))
        && !(index > lineStart + 2 && Character.isDigit(block.charAt(index - 2)));
  }

  /// Reads `TIME THREAD ` at an index, and returns whether it is there.
  private boolean readHeader(int start) {
    cursor.moveTo(start);
    long time = times.read(cursor);
    if (time < 0 || !cursor.skip(' ')) {
      return false;
    }
    int threadStart = cursor.position();
    cursor.skipHexDigits();
    int threadEnd = cursor.position();
    if (threadEnd - threadStart < MIN_THREAD_DIGITS || !cursor.skipSpace()) {
      return false;
    }
    micros = time;
    header = block.substring(lineStart, cursor.position());
    thread = block.substring(threadStart, threadEnd);
    isDumped = start > lineStart && DUMP_PREFIX.matcher(block).region(lineStart, start).find();
    return true;
  }

  private void readLevel() {
    cursor.moveTo(lineStart + header.length());
    cursor.skipSpace();
    int sign = cursor.skip('-') ? -1 : 1;
    level = sign * cursor.readNumber(MAX_LEVEL_DIGITS);
    cursor.skip(' ');
    textStart = cursor.position();
  }

  /// Reads a line without Ceph's header. Takes the journal's time if the log has no other.
  private void readPrefix() {
    var prefix = PREFIX.matcher(block).region(lineStart, end);
    textStart = prefix.lookingAt() ? prefix.end() : lineStart;
    level = 0;
    isDumped = false;
    header = "";
    if (hasSeenHeader()) {
      return;
    }
    if (prefix.group("isoTime") != null) {
      cursor.moveTo(prefix.start("isoTime"));
      micros = Math.max(LogEntry.NO_TIME, times.read(cursor));
    } else if (prefix.group("month") != null) {
      int day = parseInt(prefix.group("day"));
      long time = TimeParser.parseWithoutYear(prefix.group("month"), day, prefix.group("time"));
      micros = Math.max(LogEntry.NO_TIME, time);
    }
  }

  private void readRank() {
    namesRank = false;
    cursor.moveTo(textStart + "mds.".length());
    if (isFromMds() && cursor.isAtDigit()) {
      int number = cursor.readNumber(MAX_RANK_DIGITS);
      if (cursor.skip('.')) {
        namesRank = true;
        rank = number;
        subsystemStart = cursor.position();
      }
    }
  }

  private void findMessage() {
    int space = namesRank ? block.indexOf(' ', subsystemStart, end) : -1;
    messageStart = space < 0 ? textStart : space;
    while (messageStart < end && block.charAt(messageStart) == ' ') {
      messageStart++;
    }
  }

  /// Returns the debug level of the line, or 0 if it has none.
  public int level() {
    return level;
  }

  /// Returns true if the text begins with `mds.RANK.` and then `prefix`, such as `mig`.
  public boolean isFrom(String prefix) {
    return namesRank && block.startsWith(prefix, subsystemStart);
  }

  /// Returns true if the text begins with `prefix`, apart from a first word `mds.RANK.SUBSYSTEM`.
  public boolean startsWith(String prefix) {
    return block.startsWith(prefix, messageStart);
  }

  /// Returns true if the text contains `ascii`.
  public boolean contains(String ascii) {
    return block.indexOf(ascii, textStart, end) >= 0;
  }

  boolean isFromMds() {
    return block.startsWith("mds.", textStart);
  }

  /// Returns true if the text begins with `mds.RANK.`.
  boolean namesRank() {
    return namesRank;
  }

  /// Returns true if the line is part of a dump of recent events.
  boolean isDumped() {
    return isDumped;
  }

  /// Returns true if this line or an earlier one has Ceph's header.
  boolean hasSeenHeader() {
    return !thread.isEmpty();
  }

  /// Returns true if the latest time in the log names its zone.
  boolean namesZone() {
    return times.namesZone();
  }

  /// Returns true if the line says that a person, the journal or rsyslog has left lines out.
  boolean marksGap() {
    return startsWith("...")
        || startsWith("[...]")
        || startsWith("Suppressed ")
        || (!hasHeader() && contains(" due to rate-limiting"));
  }

  /// Returns true if the line is a piece from the middle of a wrapped line.
  boolean isWrapped() {
    return !hasHeader() && end - lineStart <= MAX_WRAPPED_LENGTH && contains(",head]");
  }

  /// Returns a hash that is the same for a line and its copy in a dump of recent events.
  long fingerprint() {
    return (micros * 31 + level) * 1_000_003 + end - textStart;
  }

  long micros() {
    return micros;
  }

  String thread() {
    return thread;
  }

  int rank() {
    return rank;
  }

  String text() {
    return decode(textStart);
  }

  /// Returns the whole line, with its prefix and header.
  String raw() {
    return decode(lineStart);
  }

  private String decode(int start) {
    return new String(block.substring(start, end).getBytes(ISO_8859_1), UTF_8);
  }
}
