package tern.runtime.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Makes a file durable.
@FunctionalInterface
public interface Disk {
  /// The machine's own.
  Disk PLAIN = file -> file.force(false);

  /// Returns when all that was written would survive a loss of power.
  void sync(FileChannel file) throws IOException;

  /// One that takes so much longer.
  static Disk slow(Duration delay) {
    return file -> {
      LockSupport.parkNanos(delay.toNanos());
      PLAIN.sync(file);
    };
  }

  /// Makes the names in a directory durable.
  static void syncNames(Path directory) throws IOException {
    try (var channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }
}
