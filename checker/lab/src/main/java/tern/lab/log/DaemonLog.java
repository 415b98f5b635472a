package tern.lab.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The log of one daemon: its rotated files, read once from the oldest to the newest. The methods
/// that describe the log cover the lines read so far.
public final class DaemonLog implements AutoCloseable {
  private static final Pattern VERSION = Pattern.compile("ceph version (\\d+\\.\\d+\\S*)");
  private static final Pattern RANK_AFTER_PREFIX = Pattern.compile("(: |\")mds\\.\\d+\\.\\w");

  private final List<LogFile> files;
  private final List<String> notes;

  /// The microseconds to add to each time in the files.
  private final long shift;

  private final LineReader reader;
  private final LogLine line = new LogLine();
  private final DumpFilter dumps = new DumpFilter();
  private final Map<Integer, DetailPeriod> details = new HashMap<>();
  private String version = "";
  private boolean isOfMds;
  private int debugMds;
  private boolean debugMs;

  /// Whether a metadata server has a line outside the dumps of recent events.
  private boolean hasUndumpedLine;

  private boolean isWrapped;
  private boolean hasUnknownPrefix;

  /// Creates a log that tells `progress` the size of each read.
  DaemonLog(DaemonFiles source, LongConsumer progress) {
    this.files = source.files().map(it -> new LogFile(it.path, progress)).asJava();
    this.notes = source.notes().toJavaList();
    this.shift = source.shift();
    this.reader = new LineReader(files, notes::add);
  }

  /// Returns the next line that `filter` accepts, or null at the end. Skips the lines of a dump of
  /// recent events that the log has already had.
  public @Nullable LogEntry next(Predicate<LogLine> filter) {
    while (reader.advance(line)) {
      inspectLine();
      if (dumps.admit(line) && filter.test(line)) {
        return new LogEntry(
            this,
            reader.fileName(),
            reader.lineNumber(),
            line.micros() + shift,
            line.thread(),
            line.rank(),
            line.text());
      }
    }
    return null;
  }

  /// Passes each remaining line that `filter` accepts to `action`, as [#next] returns them.
  public void forEach(Predicate<LogLine> filter, Consumer<LogEntry> action) {
    for (var entry = next(filter); entry != null; entry = next(filter)) {
      action.accept(entry);
    }
  }

  /// Like [#forEach], but also passes each line as it is in the file, with its prefix and header.
  public void forEachWithRawLine(Predicate<LogLine> filter, BiConsumer<LogEntry, String> action) {
    forEach(filter, entry -> action.accept(entry, line.raw()));
  }

  /// Updates the description of the log by the current line.
  private void inspectLine() {
    if (line.isFromMds()) {
      inspectMdsLine();
    } else if (line.marksGap() || line.isWrapped()) {
      isWrapped |= line.isWrapped();
      details.values().forEach(DetailPeriod::interrupt);
    } else if (line.startsWith("-- ")) {
      debugMs |= !line.isDumped() && line.level() == 1;
    } else if (line.startsWith("ceph version ") || line.startsWith(" ceph version ")) {
      version =
          VERSION.matcher(line.text()).results().map(it -> it.group(1)).findAny().orElse(version);
    } else if (!isOfMds && !hasUnknownPrefix && !line.hasSeenHeader()) {
      hasUnknownPrefix = line.contains("mds.") && RANK_AFTER_PREFIX.matcher(line.text()).find();
    }
  }

  private void inspectMdsLine() {
    isOfMds = true;
    hasUndumpedLine |= !line.isDumped();
    // A dump has lines above the log's level, so it counts only if the log has nothing else.
    if (!line.isDumped() || !hasUndumpedLine) {
      debugMds = Math.max(debugMds, line.level());
    }
    if (line.level() >= DetailPeriod.LEVEL && line.namesRank()) {
      detail(line.rank()).extendTo(line.micros());
    }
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

  /// Returns true if the log has a line of a metadata server.
  public boolean isOfMds() {
    return isOfMds;
  }

  /// Returns the highest level of a metadata server's line, which is at most the setting
  /// `debug_mds`; 0 if the log has no such line.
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
    return detail(entry.rank()).lengthAfter(entry.micros() - shift);
  }

  /// Returns true if `rank` has logged at level 7 or higher in the minute before `micros`.
  boolean hasDetail(int rank, long micros) {
    return detail(rank).reaches(micros - shift);
  }

  private DetailPeriod detail(int rank) {
    return details.computeIfAbsent(rank, _ -> new DetailPeriod());
  }

  /// Returns the number of lines so far, without those that a dump repeats.
  long linesRead() {
    return dumps.admitted();
  }

  List<String> notes() {
    return notes;
  }

  boolean isCutOff() {
    return reader.isCutOff();
  }

  boolean hasRank() {
    return line.rank() != LogEntry.NO_RANK;
  }

  boolean namesZone() {
    return line.namesZone();
  }

  /// Returns true if a mail program or a terminal has wrapped the lines.
  boolean isWrapped() {
    return isWrapped;
  }

  /// Returns true if a line of a metadata server has a prefix that [LogLine] cannot read.
  boolean hasUnknownPrefix() {
    return hasUnknownPrefix;
  }

  public List<LogFile> files() {
    return files;
  }

  @Override
  public void close() {
    files.forEach(LogFile::close);
  }
}
