package tern.runtime.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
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
