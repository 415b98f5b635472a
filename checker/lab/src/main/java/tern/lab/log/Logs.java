package tern.lab.log;

import static java.util.Comparator.comparingLong;

import java.nio.file.Path;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The logs of one or more daemons, which can be read once.
public record Logs(List<DaemonLog> daemons) implements AutoCloseable {
  /// Finds the logs in `paths`, which are files, directories or `-` for standard input.
  ///
  /// @param progress is told the fraction that has been read, if the size is known
  public static Logs open(List<Path> paths, DoubleConsumer progress) {
    var found = TimeZones.align(DaemonFiles.find(paths));
    long size = found.stream().mapToLong(DaemonFiles::size).sum();
    var read = new LongAdder();
    LongConsumer onRead =
        bytes -> {
          read.add(bytes);
          if (read.sum() <= size) {
            progress.accept(read.doubleValue() / size);
          }
        };
    return new Logs(found.stream().map(files -> new DaemonLog(files, onRead)).toList());
  }

  /// Passes the lines that `filter` accepts to `reader`, merged by time. Each log keeps its own
  /// order, and `filter` sees a line only after `reader` has had the earlier lines of that log.
  public void read(Predicate<LogLine> filter, Consumer<LogEntry> reader) {
    var heads =
        new PriorityQueue<>(comparingLong(LogEntry::micros).thenComparing(it -> it.log().name()));
    daemons.forEach(log -> Stream.ofNullable(log.next(filter)).forEach(heads::add));
    while (!heads.isEmpty()) {
      var entry = heads.remove();
      reader.accept(entry);
      var next = entry.log().next(filter);
      if (next != null) {
        heads.add(next);
      }
    }
  }

  /// Returns a line for each file that was cut off or skipped, and for each log whose times were
  /// shifted.
  public List<String> notes() {
    return daemons.stream().flatMap(log -> log.notes().stream()).toList();
  }

  /// Whether a file could not be read to its end, such as a truncated archive.
  public boolean isCutOff() {
    return daemons.stream().anyMatch(DaemonLog::isCutOff);
  }

  @Override
  public void close() {
    daemons.forEach(DaemonLog::close);
  }
}
