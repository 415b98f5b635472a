package tern.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks the input and output files of one command, so that the command never overwrites an input,
/// and two options never write the same file. The second of two conflicting uses throws a
/// [UserError], before any data is lost.
///
/// Files are tracked only on the command's thread. Pipes and other non-regular files never
/// conflict.
public final class FilesInUse {
  private static final ThreadLocal<@Nullable FilesInUse> CURRENT = new ThreadLocal<>();

  private final List<Path> read = new ArrayList<>();
  private final List<Path> written = new ArrayList<>();

  private FilesInUse() {}

  /// Runs `command` while tracking the files that it reads and writes, and returns its result.
  /// Files that other commands have used do not count.
  public static <T> T during(Supplier<T> command) {
    var outer = CURRENT.get();
    CURRENT.set(new FilesInUse());
    try {
      return command.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /// Records a file that the command reads.
  public static void reading(Path file) {
    var current = CURRENT.get();
    if (current != null) {
      current.addRead(file);
    }
  }

  /// Records that the command reads every file in `directory` whose name ends in `suffix`.
  public static void reading(Path directory, String suffix) {
    try (var files = Files.newDirectoryStream(directory, "*" + suffix)) {
      files.forEach(FilesInUse::reading);
    } catch (IOException ignored) {
      // The code that reads the files will report the error.
    }
  }

  /// Records a file that an option names as an output.
  public static void writing(Path file) {
    var current = CURRENT.get();
    if (current != null) {
      current.addWritten(file);
    }
  }

  /// Throws a [UserError] if the command has read `file`.
  public static void requireUnread(Path file) {
    var current = CURRENT.get();
    if (current != null) {
      current.read.forEach(input -> requireOther(input, file));
    }
  }

  private void addRead(Path file) {
    written.forEach(output -> requireOther(file, output));
    read.add(file);
  }

  private void addWritten(Path file) {
    read.forEach(input -> requireOther(input, file));
    for (var other : written) {
      if (isSame(other, file)) {
        throw new UserError("two options name the same file: " + both(other, file, " and "));
      }
    }
    written.add(file);
  }

  private static void requireOther(Path input, Path output) {
    if (isSame(input, output)) {
      throw new UserError(
          "cannot write %s: this command reads it; name another file"
              .formatted(both(output, input, ", which is ")));
    }
  }

  private static String both(Path one, Path other, String between) {
    return one.equals(other) ? one.toString() : one + between + other;
  }

  /// Whether two paths refer to the same file, or would on a case-insensitive file system.
  private static boolean isSame(Path one, Path other) {
    try {
      if (OutputFile.isStream(one) || OutputFile.isStream(other)) {
        return false;
      }
      var first = OutputFile.target(one);
      var second = OutputFile.target(other);
      return (Files.exists(first) && Files.exists(second) && Files.isSameFile(first, second))
          || (OutputFile.name(first).equalsIgnoreCase(OutputFile.name(second))
              && Files.isSameFile(OutputFile.directory(first), OutputFile.directory(second)));
    } catch (IOException ignored) {
      return false; // one of the paths cannot be resolved
    }
  }
}
