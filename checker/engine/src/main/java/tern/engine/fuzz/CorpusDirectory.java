package tern.engine.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.store.DiskSync;
import tern.engine.system.Subject;

/// A fuzzing corpus on disk. Each [CorpusFile] is synced and then renamed into place, is immutable
/// and self-contained, and is named by a hash of its content. So a killed run or a loss of power
/// leaves a valid directory, and two directories can be merged by copying files.
public final class CorpusDirectory {
  private static final String SUFFIX = ".corpus";
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(5);

  /// The notes about this corpus that a campaign reports before it reads the files.
  final List<String> notes = new ArrayList<>();

  private final Path directory;
  private final DiskSync sync;

  /// The lines of the next file, and the line number of each step among them.
  private final List<String> lines = new ArrayList<>(List.of(CorpusFile.HEAD));

  private final Map<SchedulePrefix, Integer> lineNumbers = new HashMap<>();

  /// The value of [System#nanoTime] at the last write.
  private long lastFlushNanos = System.nanoTime();

  /// Opens a corpus, and creates the directory if it is missing. On an I/O error, every method
  /// throws an [UncheckedIOException] whose message names the file and whose cause gives the
  /// reason.
  public CorpusDirectory(Path directory) {
    this(directory, DiskSync.DISK);
    try {
      Files.createDirectories(directory);
      // The caller may have created some of the directories, so sync the names of all.
      for (var at = directory.toAbsolutePath(); at != null; at = at.getParent()) {
        sync.forceName(at);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create " + directory, e);
    }
  }

  /// Opens a corpus in a directory that exists.
  CorpusDirectory(Path directory, DiskSync sync) {
    this.directory = directory;
    this.sync = sync;
  }

  /// Opens one of several corpora that lie side by side, each named `MODEL-HASH` after a hash of
  /// its settings. A campaign mentions the other corpora of the same model, which it does not use.
  public static CorpusDirectory ofSettings(Path directory) {
    var corpus = new CorpusDirectory(directory);
    var own = String.valueOf(directory.getFileName());
    var sameModel = Pattern.quote(own.substring(0, own.lastIndexOf('-') + 1)) + "[0-9a-f]{8}";
    var others =
        list(directory.resolveSibling(".")).stream()
            .filter(Files::isDirectory)
            .map(it -> String.valueOf(it.getFileName()))
            .filter(name -> name.matches(sameModel) && !name.equals(own))
            .toList();
    if (!others.isEmpty()) {
      corpus.notes.add(
          "Not using %s, saved with other settings or by another release. To use such a corpus, copy its files to %s."
              .formatted(String.join(", ", others), directory));
    }
    return corpus;
  }

  /// Returns the files of the corpus, in a fixed order.
  List<Path> files() {
    return list(directory).stream().filter(CorpusDirectory::isPart).toList();
  }

  private static List<Path> list(Path directory) {
    try (var files = Files.list(directory)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + directory, e);
    }
  }

  /// Whether a file belongs to the corpus. Hidden files are unfinished writes, or metadata left by
  /// a copying tool.
  private static boolean isPart(Path file) {
    var name = String.valueOf(file.getFileName());
    return name.endsWith(SUFFIX) && !name.startsWith(".");
  }

  /// Queues corpus entries for writing. Writes all queued entries to disk if the last write was
  /// more than a few seconds ago.
  void add(List<Corpus.Entry> entries) {
    entries.forEach(entry -> append(entry.prefix, HexFormat.of().toHexDigits(entry.feature)));
    if (System.nanoTime() - lastFlushNanos > FLUSH_INTERVAL.toNanos()) {
      flush();
    }
  }

  /// Writes a violation's schedule to a file of its own. The next run replays it first.
  void keep(List<String> schedule) {
    if (!schedule.isEmpty()) {
      var single = new CorpusDirectory(directory, sync);
      single.append(SchedulePrefix.of(schedule), CorpusFile.VIOLATION_MARK);
      single.flush();
    }
  }

  /// Queues a line for the last step of `prefix`, and for each earlier step that has none yet.
  private void append(SchedulePrefix prefix, String mark) {
    for (var at : prefix.since(lineNumbers::containsKey)) {
      int lineBefore = lineNumbers.getOrDefault(at.before, CorpusFile.HEAD_LINE);
      var ownMark = at.length == prefix.length ? mark : CorpusFile.NO_MARK;
      lines.add(lineBefore + " " + ownMark + " " + Subject.written(at.step));
      lineNumbers.put(at, lines.size());
    }
  }

  void flush() {
    lastFlushNanos = System.nanoTime();
    if (lineNumbers.isEmpty()) {
      return;
    }
    var bytes = (String.join("\n", lines) + "\n").getBytes(UTF_8);
    var draft = directory.resolve("." + UUID.randomUUID());
    try {
      try {
        Files.write(draft, bytes);
        sync.force(draft);
        Files.move(
            draft,
            directory.resolve(UUID.nameUUIDFromBytes(bytes) + SUFFIX),
            StandardCopyOption.ATOMIC_MOVE);
        sync.force(directory);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + directory, e);
    }
    lines.clear();
    lines.add(CorpusFile.HEAD);
    lineNumbers.clear();
  }
}
