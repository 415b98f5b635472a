package tern.checker.lab.log;

import static java.lang.Integer.parseInt;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.regex.Pattern;
import tern.checker.engine.Text;

/// The line that a [DaemonLog] is reading, which a filter can inspect before any string is made.
/// Ceph writes `TIME THREAD LEVEL TEXT`; a container, the journal or a tracker may add a prefix.
public final class LogLine {
  private static final int LONGEST_PREFIX = 300;

  /// A length that a line with a whole dirfrag or inode always exceeds.
  private static final int SHORT = 82;

  private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
  private static final Pattern DUMPED = Pattern.compile("\\d(>|&gt;) $");
  private static final Pattern PREFIX =
      Pattern.compile(
          "(?:\u00ef\u00bb\u00bf)?(?:> ?)*+(?:(?:([A-Z][a-z]{2}) +(\\d\\d?) ([\\d:.]{8,})"
              + "|(\\d{4}-\\S{15,})) (?:std\\w+ [FP]|\\S+ \\S+:) )?(?:debug )?");

  // The block holds one character for each byte of the file, and so allows the JDK's fast searches.
  private String block = "";
  private int begin;
  private int at;
  private int text;
  private int end;
  private int part;
  private int message;
  private int level;
  private int date;
  private long day;
  private String thread = "";

  /// The start of the last line up to its level, which the next line usually shares.
  private String header = "";

  long micros;
  int rank = -1;
  boolean zoned;
  boolean dumped;

  /// Moves to the line from `start` to `stop` of `lines`.
  void parse(String lines, int start, int stop) {
    block = lines;
    begin = start;
    end = stop > start && lines.charAt(stop - 1) == '\r' ? stop - 1 : stop;
    boolean headed = (!header.isEmpty() && block.startsWith(header, start)) || findHeader(start);
    if (headed) {
      at = start + header.length();
      skipSpace();
      level = skip('-') ? -number(2) : number(2);
      skip(' ');
      text = at;
    } else {
      readPrefix(start);
    }
    at = text + "mds.".length();
    part = -1;
    if (isFromMds() && isDigit()) {
      int number = number(9);
      if (skip('.')) {
        rank = number;
        part = at;
      }
    }
    if (!headed && (isFrom("locker") || (isFrom("mig") && !contains("nicely")))) {
      level = contains("acquire_locks") ? 10 : 7; // the journal omits the level
    }
    int space = part < 0 ? -1 : block.indexOf(' ', part, end);
    for (message = space < 0 ? text : space; message < end && block.charAt(message) == ' '; ) {
      message++;
    }
  }

  /// Finds the time and the thread, after any prefix. A time after a letter is a file's, as in
  /// `m2020-`, unless the letter ends a terminal's colour code.
  private boolean findHeader(int start) {
    for (int head = start; head < Math.min(end, start + LONGEST_PREFIX); head++) {
      boolean inWord = head > start && Character.isLetter(block.charAt(head - 1));
      boolean coloured = head > start + 2 && Character.isDigit(block.charAt(head - 2));
      long time = inWord && !coloured ? -1 : readTime(head);
      int first = at + 1;
      if (time >= 0 && skip(' ')) {
        while (at < end && HexFormat.isHexDigit(block.charAt(at))) {
          at++;
        }
        int last = at;
        if (last - first >= 8 && skipSpace()) {
          micros = time;
          header = block.substring(start, at);
          thread = block.substring(first, last);
          dumped = head > start && DUMPED.matcher(block).region(start, head).find();
          return true;
        }
      }
    }
    return false;
  }

  /// Reads a time such as `2020-04-03 12:54:55.892` or `2023-01-02T18:38:32.319+0800`, or returns
  /// -1.
  private long readTime(int start) {
    at = start;
    if (start + 19 > end || block.charAt(at + 4) != '-' || block.charAt(at + 13) != ':') {
      return -1;
    }
    int year = field(4);
    int month = field(2);
    int dayOfMonth = field(2);
    long seconds = field(2) * 3600L + field(2) * 60L + number(2);
    if (at != start + 19 || month < 1 || month > 12) {
      return -1;
    } else if (date != (year * 100 + month) * 100 + dayOfMonth) {
      date = (year * 100 + month) * 100 + dayOfMonth;
      day = LocalDate.of(year, month, 1).toEpochDay() + dayOfMonth - 1;
    }
    long fraction = 0;
    for (int unit = skip('.') ? 100_000 : 0; isDigit(); unit /= 10) {
      fraction += (long) unit * number(1);
    }
    int sign = skip('+') ? 1 : skip('-') ? -1 : 0;
    zoned = sign != 0 || skip('Z');
    if (sign != 0) {
      seconds -= sign * 3600L * number(2);
      skip(':');
      seconds -= sign * 60L * number(2);
    }
    return (day * 86_400 + seconds) * 1_000_000 + fraction;
  }

  /// Reads a line without Ceph's header. Takes the journal's time if the log has no other. The
  /// journal omits the year, so its date is taken to lie in the last twelve months.
  private void readPrefix(int start) {
    var prefix = PREFIX.matcher(block).region(start, end);
    text = prefix.lookingAt() ? prefix.end() : start;
    level = 0;
    dumped = false;
    header = "";
    if (thread.isEmpty() && prefix.group(4) != null) {
      micros = Math.max(0, readTime(prefix.start(4)));
    } else if (thread.isEmpty() && prefix.group(1) != null) {
      int month = MONTHS.indexOf(prefix.group(1)) / 3 + 1;
      var tomorrow = LocalDate.now(ZoneOffset.UTC).plusDays(1);
      int year = tomorrow.getYear() - (month > tomorrow.getMonthValue() ? 1 : 0);
      var time = new LogLine();
      time.block =
          Text.format("%d-%02d-%02d %s", year, month, parseInt(prefix.group(2)), prefix.group(3));
      time.end = time.block.length();
      micros = Math.max(0, time.readTime(0));
    }
  }

  private int field(int digits) {
    int number = number(digits);
    at++;
    return number;
  }

  private int number(int digits) {
    int number = 0;
    for (int i = 0; i < digits && isDigit(); i++) {
      number = number * 10 + block.charAt(at++) - '0';
    }
    return number;
  }

  private boolean isDigit() {
    return at < end && block.charAt(at) >= '0' && block.charAt(at) <= '9';
  }

  private boolean skip(char expected) {
    boolean found = at < end && block.charAt(at) == expected;
    at += found ? 1 : 0;
    return found;
  }

  /// Skips a space, or the non-breaking one of a web page.
  private boolean skipSpace() {
    return skip(' ') || (skip('\u00c2') && skip('\u00a0'));
  }

  /// Returns the debug level of the line, or 0 if it has none.
  public int level() {
    return level;
  }

  /// Returns true if the text begins with `mds.RANK.` and then `prefix`, such as `mig`.
  public boolean isFrom(String prefix) {
    return part >= 0 && block.startsWith(prefix, part);
  }

  /// Returns true if the text begins with `prefix`, apart from a first word `mds.RANK.PART`.
  public boolean startsWith(String prefix) {
    return block.startsWith(prefix, message);
  }

  /// Returns true if the text contains `ascii`.
  public boolean contains(String ascii) {
    return block.indexOf(ascii, text, end) >= 0;
  }

  boolean isFromMds() {
    return block.startsWith("mds.", text);
  }

  /// Returns true if the line says that a person, the journal or rsyslog has left lines out.
  boolean marksGap() {
    return startsWith("...")
        || startsWith("[...]")
        || startsWith("Suppressed ")
        || (header.isEmpty() && contains(" due to rate-limiting"));
  }

  /// Returns true if the line is a piece from the middle of a wrapped line.
  boolean isWrapped() {
    return header.isEmpty() && end - begin <= SHORT && contains(",head]");
  }

  /// Returns a hash that is the same for a line and its copy in a dump of recent events.
  long fingerprint() {
    return (micros * 31 + level) * 1_000_003 + end - text;
  }

  String thread() {
    return thread;
  }

  String text() {
    return from(text);
  }

  String raw() {
    return from(begin);
  }

  private String from(int start) {
    return new String(block.substring(start, end).getBytes(ISO_8859_1), UTF_8);
  }
}
