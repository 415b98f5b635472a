package tern.ceph.verify.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.GraphDigest;
import tern.support.AtomicFile;
import tern.support.Sha256;
import tern.support.TextFiles;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.Verdict;

/// A directory of TLC's results, one file for each key of [TlcInputs].
///
/// A file is one line: the fields of an [Entry], then a SHA-256 of the key and those fields. A file
/// that cannot be read or fails its checksum is a miss. Files are replaced atomically, so several
/// processes can share the directory without a lock.
///
/// The key covers the spec, its configuration, TLC and Tern's code in TLC's process. A result is
/// stored only if both sides were equal, every property that TLC checked holds, and there was no
/// warning.
public final class TlcCache {
  /// The maximum number of files in the cache. That many files occupy 16 MB on a file system with
  /// blocks of 4 KB.
  static final int CAPACITY = 4096;

  private static final int MAX_ENTRY_BYTES = 512;
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<fields>(?<distinct>\\d{1,18}) (?<generated>\\d{1,18}) (?<initial>\\d{1,18}) "
              + "(?<depth>\\d{1,9}) (?<repeated>\\d{1,18}) (?<sample>\\d{1,9}) "
              + "(?<graphHash>\\w+) (?<truthHash>\\w+)) "
              + "(?<checksum>\\w+)\n");

  /// Matches the names of entries, and of temporary files that a killed process may have left.
  private static final Pattern OWN_FILE =
      Pattern.compile("\\p{XDigit}{64}(-\\d+\\.tmp)?|\\.tern-[\\p{XDigit}-]{36}");

  private final Path directory;
  private final int capacity;
  private volatile @Nullable String problem;

  /// The result of a case in which TLC found that every property holds. Other verdicts are not
  /// cached, since their counterexamples come from TLC.
  ///
  /// @param repeated the number of steps that TLC generated more than once
  /// @param sample as in [SpecResults]
  /// @param digest the hashes of TLC's graph
  record Entry(
      long distinct,
      long generated,
      long initial,
      int depth,
      long repeated,
      int sample,
      GraphDigest digest) {

    static Entry of(TlcResult tlc, int sample, long repeated, GraphDigest digest) {
      return new Entry(
          tlc.distinct(), tlc.generated(), tlc.initial(), tlc.depth(), repeated, sample, digest);
    }

    TlcResult result(double seconds) {
      return new TlcResult(new Verdict.Holds(), distinct, generated, initial, depth, seconds);
    }
  }

  public TlcCache(Path directory) {
    this(directory, CAPACITY);
  }

  TlcCache(Path directory, int capacity) {
    this.directory = directory;
    this.capacity = capacity;
  }

  /// Returns the error of the last failed write, or empty if no write failed.
  public Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  Optional<Entry> get(String key) {
    var file = directory.resolve(key);
    var text = read(file);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    var line = ENTRY.matcher(text.get());
    if (!line.matches() || !line.group("checksum").equals(checksum(key, line.group("fields")))) {
      return Optional.empty();
    }
    markUsed(file);
    return Optional.of(
        new Entry(
            Long.parseLong(line.group("distinct")),
            Long.parseLong(line.group("generated")),
            Long.parseLong(line.group("initial")),
            Integer.parseInt(line.group("depth")),
            Long.parseLong(line.group("repeated")),
            Integer.parseInt(line.group("sample")),
            new GraphDigest(line.group("graphHash"), line.group("truthHash"))));
  }

  private static Optional<String> read(Path file) {
    // Opening a named pipe would block.
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(file)) {
      return Optional.of(new String(in.readNBytes(MAX_ENTRY_BYTES), ISO_8859_1));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static void markUsed(Path file) {
    try {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
    } catch (IOException _) {
      // A read-only cache can still be read.
    }
  }

  /// Stores an entry and evicts the least recently used ones. A failure only sets [#problem].
  void put(String key, Entry entry) {
    var fields =
        List.of(
                entry.distinct(),
                entry.generated(),
                entry.initial(),
                entry.depth(),
                entry.repeated(),
                entry.sample(),
                entry.digest().graphHash(),
                entry.digest().truthHash())
            .stream()
            .map(String::valueOf)
            .collect(Collectors.joining(" "));
    try {
      write(key, fields + " " + checksum(key, fields) + "\n");
      evict();
    } catch (IOException e) {
      failed(e);
    } catch (UncheckedIOException e) {
      failed(new IOException(e.getMessage(), e));
    }
  }

  private void failed(IOException e) {
    problem = "cannot write to the cache in %s: %s".formatted(directory, TextFiles.reason(e));
  }

  private void write(String key, String text) throws IOException {
    Files.createDirectories(directory);
    try (var draft = AtomicFile.of(directory.resolve(key), text)) {
      AtomicFile.publish(List.of(draft));
    }
  }

  private void evict() throws IOException {
    record Used(Path file, long millis) {}
    List<Path> files;
    try (var all = Files.list(directory)) {
      files =
          all.filter(it -> OWN_FILE.matcher(String.valueOf(it.getFileName())).matches()).toList();
    }
    if (files.size() > capacity) {
      var oldest =
          files.stream()
              .map(file -> new Used(file, file.toFile().lastModified()))
              .sorted(Comparator.comparingLong(Used::millis))
              .limit((long) files.size() - capacity);
      for (var used : oldest.toList()) {
        Files.deleteIfExists(used.file());
      }
    }
  }

  private static String checksum(String key, String fields) {
    var bytes = (key + " " + fields).getBytes(ISO_8859_1);
    return HexFormat.of().formatHex(Sha256.create().digest(bytes));
  }
}
