package tern.runtime.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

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
  /// created any part of the path, so this syncs every ancestor that is writable.
  default void syncAncestors(Path directory) throws IOException {
    for (var it = directory.toRealPath().getParent(); it != null; it = it.getParent()) {
      if (Files.isWritable(it) && Files.isReadable(it)) {
        syncDirectory(it);
      }
    }
  }

  /// Returns a disk that waits for `delay` before each real sync.
  static Disk slow(Duration delay) {
    return file -> {
      LockSupport.parkNanos(delay.toNanos());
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
