package tern.checker.lab.log;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;
import static java.util.Comparator.comparingLong;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.checker.engine.Text;
import tern.tla.UserError;

/// The logs of one or more daemons, which can be read once.
public final class Logs implements AutoCloseable {
  private static final Pattern ROTATED =
      Pattern.compile(
          "(?s)(.*?)(?:(?<=\\.log)(?:\\.(\\d{1,4})|[-.](\\d[-\\d]{7,11})))?(?:\\.[gx]z)?$");
  private static final String NEW_MAP = " Updating MDS map to version ";
  private static final long MINUTE = 60_000_000;
  private static final int LINES_TO_ALIGN = 5000;

  /// The depth of a report in cephadm's directory: `FSID/crash/posted/ID/meta`.
  private static final int DEPTH = 5;

  private final List<DaemonLog> daemons = new ArrayList<>();
  private long size;
  private long done;

  /// Finds the logs in `paths`, which are files, directories or `-` for standard input.
  ///
  /// @param progress is told the fraction that has been read, if the size is known
  public Logs(List<Path> paths, DoubleConsumer progress) {
    var seen = new HashSet<Path>();
    var rotations = new LinkedHashMap<String, List<LogFile>>();
    for (var path : paths.stream().flatMap(Logs::expand).toList()) {
      var whole = path.toAbsolutePath().normalize();
      if (seen.add(whole)) {
        rotations
            .computeIfAbsent(
                ROTATED.matcher(whole.toString()).replaceFirst("$1"), _ -> new ArrayList<>())
            .add(
                new LogFile(
                    path,
                    bytes -> {
                      done += bytes;
                      if (done <= size) {
                        progress.accept((double) done / size);
                      }
                    }));
      }
    }
    for (var files : rotations.values()) {
      files.sort(comparingLong(Logs::rotation).thenComparing(it -> it.name));
      var notes = new ArrayList<String>();
      for (int i = files.size() - 1; i > 0; i--) {
        var first = files.get(i - 1);
        if (rotation(first) == rotation(files.get(i)) && start(first).equals(start(files.get(i)))) {
          notes.add("%s is skipped as a copy of %s".formatted(files.remove(i).name, first.name));
        }
      }
      size += files.stream().mapToLong(it -> it.path.toFile().length()).sum();
      daemons.add(new DaemonLog(files));
      daemons.getLast().notes.addAll(notes);
    }
    if (daemons.size() > 1) {
      alignTimeZones();
    }
  }

  private static String start(LogFile file) {
    try (var again = new LogFile(file.path, _ -> {})) {
      return again.start();
    }
  }

  /// Returns the path of a file, or a directory's logs: only those of metadata servers, if the
  /// names tell them apart. Looks into subdirectories if the directory has no log but cephadm's.
  /// There, the files `meta` of Ceph's crash directory come before the logs of other daemons.
  private static Stream<Path> expand(Path path) {
    if (!Files.isDirectory(path)) {
      return Stream.of(path);
    }
    Predicate<Path> isLog = it -> isNamed(it, ".log");
    var isOfServer = isLog.and(it -> isNamed(it, "mds"));
    var own = list(path, 1).filter(isLog.and(it -> !isNamed(it, "cephadm"))).toList();
    var files = own.isEmpty() ? list(path, DEPTH).toList() : own;
    return Stream.of(isOfServer, it -> it.endsWith("meta"), isLog)
        .filter(kind -> files.stream().anyMatch(kind))
        .findFirst()
        .map(kind -> files.stream().filter(kind).sorted())
        .orElseThrow(() ->
            new UserError(path + " has no file named *.log* or meta; name the files themselves"));
  }

  private static Stream<Path> list(Path directory, int depth) {
    try (var files = Files.walk(directory, depth, FOLLOW_LINKS)) {
      return files.filter(Files::isRegularFile).toList().stream();
    } catch (IOException | UncheckedIOException e) {
      throw new UserError(
          "cannot list the directory %s or one below it; name the files themselves"
              .formatted(directory),
          e);
    }
  }

  private static boolean isNamed(Path file, String part) {
    return String.valueOf(file.getFileName()).contains(part);
  }

  /// Orders a daemon's files by age: `x.log.2.gz` or `x.log-20240101` comes before `x.log`.
  private static long rotation(LogFile file) {
    var name = ROTATED.matcher(file.name);
    return name.matches() && name.group(2) != null
        ? -1 - Long.parseLong(name.group(2))
        : name.group(3) != null ? Long.parseLong(name.group(3).replace("-", "")) : Long.MAX_VALUE;
  }

  /// Shifts each log whose times name no zone, as before Octopus, if it receives an MDS map a
  /// multiple of 15 minutes earlier or later than another log. Looks only at the start of each log.
  private void alignTimeZones() {
    var known = new HashMap<String, Long>();
    var local = new LinkedHashMap<DaemonLog, Map<String, Long>>();
    for (var log : daemons) {
      var oldest = log.files().getFirst().path;
      if (Files.isRegularFile(oldest)) {
        try (var start = new DaemonLog(List.of(new LogFile(oldest, _ -> {})))) {
          var maps = mapTimes(start);
          (start.isZoned() ? known : local.computeIfAbsent(log, _ -> new HashMap<>())).putAll(maps);
        }
      }
    }
    local.forEach((log, maps) -> {
      maps.forEach((epoch, time) -> {
        long gap = known.getOrDefault(epoch, time) - time;
        long shift = Math.round(gap / (15.0 * MINUTE)) * 15 * MINUTE;
        if (known.containsKey(epoch)
            && Math.abs(gap - shift) < MINUTE
            && Math.abs(shift) <= 26 * 60 * MINUTE) {
          log.shift = shift;
        }
      });
      maps.forEach((epoch, time) -> known.putIfAbsent(epoch, time + log.shift));
      if (log.shift != 0) {
        log.notes.add(
            Text.format(
                "%s seems to be in another time zone; its times are shifted by %+d minutes",
                log.name(), log.shift / MINUTE));
      }
    });
  }

  private static Map<String, Long> mapTimes(DaemonLog log) {
    var times = new HashMap<String, Long>();
    int[] lines = {0};
    Predicate<LogLine> filter =
        it -> ++lines[0] > LINES_TO_ALIGN || (it.level() <= 1 && it.contains(NEW_MAP));
    for (var it = log.next(filter);
        it != null && lines[0] <= LINES_TO_ALIGN;
        it = log.next(filter)) {
      times.putIfAbsent(it.text().replaceFirst(".*" + NEW_MAP + "(\\d+).*", "$1"), it.micros());
    }
    return times;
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

  /// Returns the log of each daemon.
  public List<DaemonLog> daemons() {
    return daemons;
  }

  /// Returns a line for each file that was cut off or skipped, and for each log whose times were
  /// shifted.
  public List<String> notes() {
    return daemons.stream().flatMap(log -> log.notes.stream()).toList();
  }

  @Override
  public void close() {
    daemons.forEach(DaemonLog::close);
  }
}
