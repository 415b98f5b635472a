package tern.runtime.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// The operation that syncs a file to disk. Replace it to simulate a slow or failing disk.
@FunctionalInterface
public interface Disk {
  /// The default disk, which syncs a file with `FileChannel.force`.
  Disk PLAIN = file -> file.force(false);

  /// Blocks until everything written to `file` would survive a power loss.
  void sync(FileChannel file) throws IOException;

  /// Blocks until the names in `directory` would survive a power loss.
  default void syncDirectory(Path directory) throws IOException {
    syncNames(directory);
  }

  /// Blocks until the path to `directory` would survive a power loss. Any process may have just
  /// created any part of the path, so this syncs every writable ancestor in the same file system.
  /// The file systems above a mount point hold nothing new, and some cannot sync a directory.
  default void syncAncestors(Path directory) throws IOException {
    var device = Files.getAttribute(directory, "unix:dev");
    for (var it = directory.toRealPath().getParent();
        it != null && Files.getAttribute(it, "unix:dev").equals(device);
        it = it.getParent()) {
      if (Files.isWritable(it) && Files.isReadable(it)) {
        syncDirectory(it);
      }
    }
  }

  /// Returns a disk that waits for `delay` before each real sync.
  static Disk slow(Duration delay) {
    return file -> {
      try {
        Thread.sleep(delay);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      PLAIN.sync(file);
    };
  }

  /// Syncs a directory, so that files created, renamed or deleted in it survive a power loss.
  static void syncNames(Path directory) throws IOException {
    try (var channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }
}
