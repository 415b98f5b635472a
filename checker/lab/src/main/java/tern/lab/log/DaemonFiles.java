package tern.lab.log;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;
import static java.util.Comparator.comparingLong;

import io.vavr.collection.Vector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.UserError;

/// The files of one daemon's log, before they are read.
///
/// @param files the rotated files, the oldest first
/// @param notes remarks for the user
/// @param shift the microseconds to add to each time in the files
record DaemonFiles(Vector<LogFile> files, Vector<String> notes, long shift) {
  /// A name with any suffixes of rotation and compression, as in `x.log.2.gz` or `x.log-20240101`.
  private static final Pattern ROTATED =
      Pattern.compile(
          "(?s)(?<stem>.*?)(?:(?<=\\.log)(?:\\.(?<number>\\d{1,4})|[-.](?<date>\\d[-\\d]{7,11})))?(?:\\.[gx]z)?$");

  /// The depth of a report in cephadm's directory: `FSID/crash/posted/ID/meta`.
  private static final int MAX_DEPTH = 5;

  /// Finds the files in `paths`, and groups those whose names differ only by rotation.
  static List<DaemonFiles> find(List<Path> paths) {
    return Vector.ofAll(paths.stream().flatMap(DaemonFiles::expand))
        .distinctBy(DaemonFiles::absolute)
        .map(LogFile::new)
        .groupBy(file -> ROTATED.matcher(absolute(file.path)).replaceFirst("${stem}"))
        .values()
        .map(DaemonFiles::withoutCopies)
        .toJavaList();
  }

  private static String absolute(Path path) {
    return path.toAbsolutePath().normalize().toString();
  }

  /// Sorts the files, and skips each that is a copy of the one before it, as `x.log.gz` of `x.log`.
  private static DaemonFiles withoutCopies(Vector<LogFile> group) {
    var files = group.sorted(comparingLong(DaemonFiles::rotation).thenComparing(it -> it.name));
    var notes = Vector.<String>empty();
    for (int i = files.size() - 1; i > 0; i--) {
      var original = files.get(i - 1);
      var copy = files.get(i);
      if (rotation(original) == rotation(copy) && start(original).equals(start(copy))) {
        notes = notes.append("%s is skipped as a copy of %s".formatted(copy.name, original.name));
        files = files.removeAt(i);
      }
    }
    return new DaemonFiles(files, notes, /* shift= */ 0);
  }

  /// Orders a daemon's files by age: `x.log.2.gz` or `x.log-20240101` comes before `x.log`.
  private static long rotation(LogFile file) {
    var name = ROTATED.matcher(file.name);
    if (name.matches() && name.group("number") != null) {
      return -1 - Long.parseLong(name.group("number"));
    }
    var date = name.group("date");
    return date == null ? Long.MAX_VALUE : Long.parseLong(date.replace("-", ""));
  }

  private static String start(LogFile file) {
    try (var again = new LogFile(file.path)) {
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
    var files = own.isEmpty() ? list(path, MAX_DEPTH).toList() : own;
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

  /// Returns the number of bytes on disk.
  long size() {
    return files.map(it -> it.path.toFile().length()).sum().longValue();
  }
}
