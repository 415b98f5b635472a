package tern.runtime.local;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
  @Test
  void aSlowDiskWaitsEvenIfItsThreadHasBeenUnparked(@TempDir Path directory) throws IOException {
    var delay = Duration.ofMillis(100);
    try (var file = FileChannel.open(directory.resolve("journal"), CREATE, WRITE)) {
      long begin = System.nanoTime();
      LockSupport.unpark(Thread.currentThread());
      Disk.slow(delay).sync(file);
      assertTrue(System.nanoTime() - begin >= delay.toNanos());
    }
  }
}
