package tern.spark;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import tern.binding.report.Deadline;
import tern.support.Cleanup;

/// A driver's exclusive use of a work directory.
///
/// Hadoop's file systems have no lock in common, so each driver creates a file `driver-ID`, and
/// keeps changing its modification time. A new driver then watches any other such file. If that
/// changes, the directory is in use. Otherwise its driver is lost, and the file is deleted. No two
/// clocks are compared. A driver that was only paused finds that it no longer [holds][#isHeld] the
/// lock.
final class DriverLock implements AutoCloseable {
  private static final String PREFIX = "driver-";
  private static final Duration HEARTBEAT = Duration.ofMillis(500);

  /// The time without a heartbeat after which a driver counts as lost.
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private final FileSystem files;
  private final Path file;
  private volatile boolean isClosed;

  private DriverLock(FileSystem files, Path directory) throws IOException {
    this.files = files;
    this.file = new Path(directory, PREFIX + UUID.randomUUID());
    files.create(file, /* overwrite= */ false).close();
    Thread.ofPlatform().daemon().name("heartbeat").start(this::beat);
    Cleanup.atExit(this::close);
  }

  /// Locks a directory, or returns nothing if another driver is using it.
  static Optional<DriverLock> take(FileSystem files, Path directory, Duration patience)
      throws IOException, InterruptedException {
    var lock = new DriverLock(files, directory); // first, so that no two drivers miss each other
    boolean isAlone = false;
    try {
      isAlone = lock.outlastsOthers(Deadline.in(patience));
      return isAlone ? Optional.of(lock) : Optional.empty();
    } finally {
      if (!isAlone) {
        lock.close();
      }
    }
  }

  /// Returns false at the heartbeat of another driver, and true once no other driver has a file.
  private boolean outlastsOthers(Deadline deadline) throws IOException, InterruptedException {
    var first = otherFiles();
    var latest = first;
    while (!latest.isEmpty() && !deadline.isOver()) {
      Thread.sleep(HEARTBEAT);
      latest = otherFiles();
      if (!first.entrySet().containsAll(latest.entrySet())) {
        return false;
      }
    }
    for (var lost : latest.keySet()) {
      files.delete(lost, /* recursive= */ false);
    }
    return true;
  }

  /// Returns the files of other drivers, with their modification times.
  private Map<Path, Long> otherFiles() throws IOException {
    return Stream.of(files.listStatus(file.getParent(), it -> it.getName().startsWith(PREFIX)))
        .filter(it -> !it.getPath().getName().equals(file.getName()))
        .collect(Collectors.toMap(FileStatus::getPath, FileStatus::getModificationTime));
  }

  private void beat() {
    try {
      while (!isClosed) {
        Thread.sleep(HEARTBEAT);
        touch();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void touch() {
    try {
      files.setTimes(file, System.currentTimeMillis(), /* atime= */ -1);
    } catch (IOException _) {
      // The next heartbeat may succeed. If another driver takes over first, isHeld says so.
    }
  }

  /// Whether no other driver has taken this one for lost.
  boolean isHeld() throws IOException {
    return files.exists(file);
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try {
      files.delete(file, /* recursive= */ false);
    } catch (IOException _) {
      // The next driver takes this one for lost.
    }
  }
}
