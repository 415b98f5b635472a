package tern.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes the output files of commands. A regular file is replaced atomically, but never a
/// hand-written source.
public final class OutputFile {
  private static final Set<String> STANDARD_OUTPUT =
      Set.of("/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");
  private static final Pattern OPEN_FILE =
      Pattern.compile("/dev/(std\\w+|fd/\\d+)|/proc/.+/fd/\\d+");
  private static final Pattern SOURCE = Pattern.compile("(?is).*\\.(java|tla|cfg)");
  private static final int MAX_LINKS = 40;

  private OutputFile() {}

  /// Replaces the contents of a file.
  ///
  /// @throws UserError if the command has read the file, if it is a `.java`, `.tla` or `.cfg` file,
  ///   or if it cannot be written; the file is then unchanged
  public static void write(Path file, String text) {
    write(file, text, /* isGenerated= */ _ -> false);
  }

  /// Like [#write(Path, String)], but also replaces a source whose text passes a test.
  public static void write(Path file, String text, Predicate<String> isGenerated) {
    requireNotHandWritten(file, isGenerated);
    FilesInUse.requireUnread(file);
    renew(file, text);
  }

  /// Replaces the contents of a file. Unlike `write(Path, String)`, this may overwrite an input
  /// file of the current command.
  public static void renew(Path file, String text) {
    write(Map.of(file, text));
  }

  /// Writes several files, or none if one of them cannot be written. Like [#renew], this may
  /// overwrite an input file of the current command.
  public static void write(Map<Path, String> texts) {
    var drafts = new ArrayList<AtomicFile>();
    try {
      for (var entry : texts.entrySet()) {
        var file = entry.getKey();
        requireWritable(file);
        try {
          if (isStream(file)) {
            append(file, entry.getValue());
          } else {
            drafts.add(AtomicFile.of(target(file), entry.getValue()));
          }
        } catch (IOException e) {
          throw failed(file, e);
        }
      }
      publish(drafts);
    } finally {
      drafts.forEach(AtomicFile::close);
    }
  }

  /// Renames a file to the first unused name among `FILE.old`, `FILE.old2`, ..., and returns the
  /// new path.
  public static Path setAside(Path file) {
    var old = file.resolveSibling(name(file) + ".old");
    for (int number = 2; Files.exists(old); number++) {
      old = file.resolveSibling(name(file) + ".old" + number);
    }
    try {
      return Files.move(file, old);
    } catch (IOException e) {
      throw new UserError("cannot rename " + file + ": " + TextFiles.reason(e), e);
    }
  }

  private static void publish(List<AtomicFile> drafts) {
    try {
      AtomicFile.publish(drafts);
    } catch (IOException e) {
      throw failed(drafts.getFirst().file(), e);
    }
  }

  private static UserError failed(Path file, IOException e) {
    return new UserError("cannot write " + file + ": " + TextFiles.reason(e), e);
  }

  /// Appends to a device, a pipe or an open file descriptor.
  private static void append(Path file, String text) throws IOException {
    if (STANDARD_OUTPUT.contains(absoluteName(file))) {
      System.out.print(text);
      System.out.flush();
      return;
    }
    try (var out = new FileOutputStream(file.toFile(), /* append= */ true)) {
      out.write(text.getBytes(UTF_8));
    } catch (IOException e) {
      if (!CheckedOutput.isReaderGone(e)) {
        throw e;
      }
    }
  }

  /// Checks that `file` can be written, and records it as an output of the current command. Throws
  /// a [UserError] if it cannot be written. Call this before long work, so that the command fails
  /// early.
  public static void check(Path file) {
    check(file, /* isGenerated= */ _ -> false);
  }

  /// Like [#check(Path)], but also accepts a source whose text passes a test.
  public static void check(Path file, Predicate<String> isGenerated) {
    requireWritable(file);
    requireNotHandWritten(file, isGenerated);
    if (!isStream(file)) {
      probe(file);
    }
    FilesInUse.writing(file);
  }

  /// Throws if a file is a source with a text that Tern has not generated, or a link to one.
  public static void requireNotHandWritten(Path file, Predicate<String> isGenerated) {
    try {
      if (!Files.isRegularFile(file) || isStream(file) || Files.size(file) == 0) {
        return;
      }
      if (Stream.of(file, target(file)).anyMatch(it -> SOURCE.matcher(name(it)).matches())
          && !isGenerated.test(TextFiles.decode(Files.readAllBytes(file)))) {
        throw new UserError(
            "cannot write %s: this would replace a source file that may be hand-written; choose another name"
                .formatted(file));
      }
    } catch (IOException e) {
      throw failed(file, e);
    }
  }

  /// Finds the problems that permissions do not show, such as a name that is too long, or a file
  /// system in which no file can be created.
  private static void probe(Path file) {
    try {
      var target = target(file);
      Cleanup.delete(Cleanup.temporaryFile(directory(target)));
      try {
        var _ = Files.size(target);
      } catch (NoSuchFileException ignored) {
        // The name is valid.
      }
    } catch (IOException e) {
      throw failed(file, e);
    }
  }

  /// Calls [#check(Path)] unless `file` is null.
  public static void checkAny(@Nullable Path file) {
    if (file != null) {
      check(file);
    }
  }

  private static void requireWritable(Path file) {
    if (isStream(file)) {
      return;
    }
    var problem = problem(file);
    if (problem.isPresent()) {
      throw new UserError("cannot write " + file + ": " + problem.get());
    }
  }

  /// Returns the reason why a regular file cannot be written, if there is one.
  private static Optional<String> problem(Path file) {
    try {
      var target = target(file);
      if (!Files.isDirectory(directory(target))) {
        return Optional.of("there is no such directory");
      }
      if (Files.isDirectory(target)) {
        return Optional.of("it is a directory");
      }
      if (Files.exists(target) && !Files.isWritable(target)) {
        return Optional.of("it is write-protected");
      }
      return Files.isWritable(directory(target))
          ? Optional.empty()
          : Optional.of("its directory is write-protected");
    } catch (IOException e) {
      return Optional.of(TextFiles.reason(e));
    }
  }

  /// Whether a path names a device, a pipe or an open file descriptor of a process. Such a file is
  /// appended to, not replaced.
  public static boolean isStream(Path file) {
    return OPEN_FILE.matcher(absoluteName(file)).matches()
        || (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file));
  }

  private static String absoluteName(Path file) {
    return file.toAbsolutePath().normalize().toString();
  }

  /// Returns the path that results from following all symbolic links, even if no file exists there.
  public static Path target(Path file) throws IOException {
    if (Files.exists(file)) {
      return file.toRealPath();
    }
    var at = file.toAbsolutePath();
    for (int links = 0; Files.isSymbolicLink(at); links++) {
      if (links == MAX_LINKS) {
        throw new FileSystemException(file.toString(), null, "too many levels of symbolic links");
      }
      at = at.resolveSibling(Files.readSymbolicLink(at));
    }
    return at;
  }

  /// Returns the absolute path of the directory that contains a file.
  public static Path directory(Path file) {
    var absolute = file.toAbsolutePath();
    var parent = absolute.getParent();
    return parent == null ? absolute : parent;
  }

  /// Returns a file's name without its directories, or an empty string for the root directory.
  public static String name(Path file) {
    var name = file.getFileName();
    return name == null ? "" : name.toString();
  }
}
