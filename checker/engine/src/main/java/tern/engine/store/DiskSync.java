package tern.engine.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The operation that makes a file's contents, or the names in a directory, survive a loss of
/// power.
@FunctionalInterface
public interface DiskSync {
  /// Syncs to the real disk. Passes over a directory that the platform cannot sync, as on Windows.
  DiskSync DISK =
      path -> {
        boolean directory = Files.isDirectory(path);
        try (var channel =
            FileChannel.open(
                path, directory ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
          channel.force(true);
        } catch (IOException e) {
          if (!directory) {
            throw e;
          }
        }
      };

  /// Blocks until the file or directory is on disk.
  void force(Path path) throws IOException;

  /// Blocks until the name of a new or renamed file is on disk.
  default void forceName(Path file) throws IOException {
    var directory = file.toAbsolutePath().getParent();
    if (directory != null) {
      force(directory);
    }
  }
}
