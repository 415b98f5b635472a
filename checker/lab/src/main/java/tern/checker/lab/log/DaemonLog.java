package tern.checker.lab.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.tla.UserError;

/// The log of one daemon: its rotated files, read once from the oldest to the newest. The methods
/// that describe the log cover the lines read so far.
public final class DaemonLog implements AutoCloseable {
  private static final Pattern VERSION = Pattern.compile("ceph version (\\d+\\.\\d+\\S*)");
  private static final Pattern RANK_AFTER_PREFIX = Pattern.compile("(: |\")mds\\.\\d+\\.\\w");

  /// The offset of the word `ustar` in a tar archive.
  private static final int TAR_MAGIC = 257;

  /// The level at which a rank logs the steps of a migration, and a line every few seconds.
  private static final int DETAIL = 7;

  private static final long GAP = 60_000_000;

  /// The latest period in which a rank has logged at that level without a break.
  private static final class Detail {
    long from;
    long to = -1;
  }

  private final Map<Integer, Detail> details = new HashMap<>();
  private final List<LogFile> files;
  private final Deque<LogFile> unread;
  private final List<String> notes;
  private final long shift;
  private final LogLine line = new LogLine();
  private final Map<Long, Integer> repeatable = new HashMap<>();

  // The first line allocates these, because a directory may have thousands of small files.
  private byte[] buffer = {};
  private long[] recent = {};

  private String block = "";
  private int position;
  private long number;
  private long count;
  private String version = "";
  private int debugMds = -1;
  private boolean debugMs;
  private boolean isLive;
  private boolean endsLinesWithCr;
  private boolean hasLongLine;

  /// Whether a mail program or a terminal has wrapped the lines.
  boolean isWrapped;

  /// Whether a line of a metadata server has a prefix that [LogLine] cannot read.
  boolean hasUnknownPrefix;

  /// Creates a log that tells `progress` the size of each read.
  DaemonLog(DaemonFiles source, LongConsumer progress) {
    this.files = source.files().map(it -> new LogFile(it.path, progress)).asJava();
    this.unread = new ArrayDeque<>(files);
    this.notes = source.notes().toJavaList();
    this.shift = source.shift();
  }

  /// Returns the next line that `filter` accepts, or null at the end. Skips the lines of a dump of
  /// recent events that the log has already had.
  public @Nullable LogEntry next(Predicate<LogLine> filter) {
    while (advance()) {
      if (!isRepeated() && filter.test(line)) {
        var file = unread.getFirst().name;
        return new LogEntry(
            this, file, number, line.micros + shift, line.thread(), line.rank, line.text());
      }
    }
    return null;
  }

  private boolean advance() {
    int end = block.indexOf('\n', position);
    while (end < 0) {
      if (unread.isEmpty()) {
        return false;
      } else if (fill()) {
        end = block.indexOf('\n');
      } else if (block.isEmpty()) {
        unread.removeFirst().close();
        number = 0;
      } else {
        end = block.length();
      }
    }
    line.parse(block, position, end);
    position = Math.min(end + 1, block.length());
    number++;
    if (line.isFromMds()) {
      isLive |= !line.dumped;
      debugMds = Math.max(debugMds, line.dumped && isLive ? 0 : Math.max(0, line.level()));
      if (line.level() >= DETAIL && line.isFrom("")) {
        var detail = detail(line.rank);
        detail.from = line.micros - detail.to > GAP ? line.micros : detail.from;
        detail.to = Math.max(detail.to, line.micros);
      }
    } else if (line.marksGap() || line.isWrapped()) {
      isWrapped |= line.isWrapped();
      details.values().forEach(it -> it.from = it.to + 1);
    } else if (line.startsWith("-- ")) {
      debugMs |= !line.dumped && line.level() == 1;
    } else if (line.startsWith("ceph version ") || line.startsWith(" ceph version ")) {
      version =
          VERSION.matcher(line.text()).results().map(it -> it.group(1)).findAny().orElse(version);
    } else if (debugMds < 0 && !hasUnknownPrefix && line.thread().isEmpty()) {
      hasUnknownPrefix = line.contains("mds.") && RANK_AFTER_PREFIX.matcher(line.text()).find();
    }
    return true;
  }

  /// Appends more of the file to the unread part of the block, and returns false at its end. Keeps
  /// only the start of a line that is longer than half the buffer.
  private boolean fill() {
    if (buffer.length == 0) {
      buffer = new byte[1 << 16];
      recent = new long[1 << 14]; // a dump has 10,000 lines by default
    }
    var file = unread.getFirst();
    int kept = Math.min(block.length() - position, buffer.length / 2);
    if (kept < block.length() - position && !hasLongLine && block.contains("\"backtrace\"")) {
      hasLongLine = true;
      notes.add(
          "%s:%s is too long for a log, and may lose crashes; save its JSON in a file of its own"
              .formatted(file.name, number + 1));
    }
    System.arraycopy(buffer, position, buffer, 0, kept);
    position = 0;
    try {
      int length = file.read(buffer, kept);
      block = new String(buffer, 0, kept + Math.max(length, 0), ISO_8859_1);
      if (number == 0 && block.startsWith("ustar", TAR_MAGIC) && block.contains("\0")) {
        throw new UserError(file.name + " is a tar archive; unpack it, and name its directory");
      } else if (number == 0) {
        endsLinesWithCr = block.indexOf('\n') < 0 && block.indexOf('\r') < block.lastIndexOf('\r');
      }
      block = endsLinesWithCr ? block.replace('\r', '\n') : block;
      return length >= 0;
    } catch (IOException _) {
      notes.add("%s is cut off or damaged after line %s".formatted(file.name, number));
      file.close();
      block = "";
      return false;
    }
  }

  private boolean isRepeated() {
    long print = line.fingerprint();
    if (line.dumped && repeatable.merge(print, -1, Integer::sum) >= 0) {
      return true;
    } else if (line.startsWith("--- begin dump")) {
      repeatable.clear();
      for (long earlier : recent) {
        repeatable.merge(earlier, 1, Integer::sum);
      }
    } else if (line.dumped) {
      repeatable.remove(print);
    }
    recent[(int) (count++ % recent.length)] = print;
    return false;
  }

  /// Returns the line that [#next] has just returned, with its prefix and header.
  public String rawLine() {
    return line.raw();
  }

  /// Returns the name of the newest file.
  public String name() {
    return files.getLast().name;
  }

  /// Returns the last version of Ceph that the log names, such as `18.2.7`, or an empty string.
  public String version() {
    return version;
  }

  /// Returns the highest level of a metadata server's line, which is at most the setting
  /// `debug_mds`; or -1 if the log has no such line.
  public int debugMds() {
    return debugMds;
  }

  /// Returns true if the log has the lines of `debug_ms 1`.
  public boolean debugMs() {
    return debugMs;
  }

  /// Returns the microseconds for which the rank of `entry` goes on logging at level 7 or higher;
  /// or 0 if missing lines or a minute without such lines interrupt it.
  long detailAfter(LogEntry entry) {
    var detail = detail(entry.rank());
    long micros = entry.micros() - shift;
    return micros < detail.from ? 0 : Math.max(0, detail.to - micros);
  }

  /// Returns true if `rank` has logged at level 7 or higher in the minute before `micros`.
  boolean hasDetail(int rank, long micros) {
    return detail(rank).to >= 0 && micros - shift - detail(rank).to < GAP;
  }

  private Detail detail(int rank) {
    return details.computeIfAbsent(rank, _ -> new Detail());
  }

  /// Returns the number of lines so far, without those that a dump repeats.
  long linesRead() {
    return count;
  }

  List<String> notes() {
    return notes;
  }

  boolean hasRank() {
    return line.rank >= 0;
  }

  boolean isZoned() {
    return line.zoned;
  }

  public List<LogFile> files() {
    return files;
  }

  @Override
  public void close() {
    files.forEach(LogFile::close);
  }
}
