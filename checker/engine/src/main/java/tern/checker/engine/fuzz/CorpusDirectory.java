package tern.checker.engine.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A fuzzing corpus on disk. Each file is written atomically, is immutable and self-contained, and
/// is named by a hash of its content. So a killed run leaves a valid directory, and two directories
/// can be merged by copying files.
///
/// A file has a header line, followed by one line for each step. A step's line has three fields:
/// the line number of the preceding step (1 for none), a mark, and the step's name. If the step
/// gave new coverage, its mark is the coverage hash. The mark is `!` if the step ends in a
/// violation, and otherwise `-`.
public final class CorpusDirectory {
  private static final String HEAD = "tern corpus 1";
  private static final String SUFFIX = ".corpus";
  private static final Pattern LINE = Pattern.compile("([1-9]\\d{0,8}) (-|!|[0-9a-f]{16}) (.*)");
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final Path directory;
  private final List<String> lines = new ArrayList<>(List.of(HEAD));
  private final Map<Trail, Integer> written = new HashMap<>();
  private long flushed = System.nanoTime();

  /// Opens a corpus, and creates the directory if it is missing. On an I/O error, every method
  /// throws an [UncheckedIOException] whose message names the file and whose cause gives the
  /// reason.
  public CorpusDirectory(Path directory) {
    this.directory = directory;
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create " + directory, e);
    }
  }

  void read(Consumer<Corpus.Entry> novel, Consumer<List<String>> violation) {
    try (var files = Files.list(directory)) {
      for (var file : files.filter(CorpusDirectory::isPart).sorted().toList()) {
        read(file, novel, violation);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + directory, e);
    }
  }

  private static void read(
      Path file, Consumer<Corpus.Entry> novel, Consumer<List<String>> violation)
      throws IOException {
    var text =
        new String(Files.readAllBytes(file), UTF_8)
            .replace("\uFEFF", "")
            .stripTrailing()
            .lines()
            .toList();
    if (text.isEmpty() || !text.getFirst().equals(HEAD)) {
      throw damaged(file, 1);
    }
    var trails = new ArrayList<>(List.of(Trail.START));
    for (var line : text.subList(1, text.size())) {
      var parts = LINE.matcher(line);
      if (!parts.matches() || Integer.parseInt(parts.group(1)) > trails.size()) {
        throw damaged(file, trails.size() + 1);
      }
      var trail =
          new Trail(trails.get(Integer.parseInt(parts.group(1)) - 1), parts.group(3).intern());
      trails.add(trail);
      switch (parts.group(2)) {
        case "-" -> {}
        case "!" -> violation.accept(trail.schedule());
        default ->
            novel.accept(
                new Corpus.Entry(HexFormat.fromHexDigitsToLong(parts.group(2)), trail, null));
      }
    }
  }

  /// Whether a file belongs to the corpus. Hidden files are unfinished writes, or metadata left by
  /// a copying tool.
  private static boolean isPart(Path file) {
    var name = String.valueOf(file.getFileName());
    return name.endsWith(SUFFIX) && !name.startsWith(".");
  }

  private static UncheckedIOException damaged(Path file, int line) {
    return new UncheckedIOException(
        file + ":" + line,
        new IOException(
            "invalid line in a corpus file; delete this file, the others do not depend on it"));
  }

  /// Queues corpus entries for writing. Writes all queued entries to disk if the last write was
  /// more than a few seconds ago.
  void add(List<Corpus.Entry> entries) {
    entries.forEach(entry -> append(entry.trail, HexFormat.of().toHexDigits(entry.feature)));
    if (System.nanoTime() - flushed > INTERVAL.toNanos()) {
      flush();
    }
  }

  /// Writes a violation's schedule to a file of its own. The next run replays it first.
  void keep(List<String> schedule) {
    if (!schedule.isEmpty()) {
      var single = new CorpusDirectory(directory);
      single.append(Trail.of(schedule), "!");
      single.flush();
    }
  }

  private void append(Trail trail, String mark) {
    var missing = new ArrayDeque<>(List.of(trail));
    for (var at = trail.before; at.length > 0 && !written.containsKey(at); at = at.before) {
      missing.push(at);
    }
    for (var at : missing) {
      lines.add(
          written.getOrDefault(at.before, 1)
              + " "
              + (at.length == trail.length ? mark : "-")
              + " "
              + at.step);
      written.put(at, lines.size());
    }
  }

  void flush() {
    flushed = System.nanoTime();
    if (written.isEmpty()) {
      return;
    }
    var bytes = (String.join("\n", lines) + "\n").getBytes(UTF_8);
    var draft = directory.resolve("." + UUID.randomUUID());
    try {
      try {
        Files.write(draft, bytes);
        Files.move(
            draft,
            directory.resolve(UUID.nameUUIDFromBytes(bytes) + SUFFIX),
            StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + directory, e);
    }
    lines.subList(1, lines.size()).clear();
    written.clear();
  }
}
