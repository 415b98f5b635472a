package tern.runtime.local;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tern.runtime.StopException;

/// An exclusive lock on a file, which the operating system releases when the process dies. It
/// fences off the previous process of a rank.
final class LockFile implements AutoCloseable {
  /// The locks held in this JVM. They are checked first, because closing a second channel to a
  /// locked file would release this process's lock.
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel lock;

  LockFile(Path file) throws IOException {
    var directory = Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
    path = directory.toRealPath().resolve(file.getFileName() + ".lock");
    if (!HELD.add(path)) {
      throw inUse(file);
    }
    try {
      lock = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      HELD.remove(path);
      throw e;
    }
    if (lock.tryLock() == null) {
      close();
      throw inUse(file);
    }
  }

  private static StopException inUse(Path file) {
    return new StopException(file + " is in use by another instance");
  }

  /// Whether the file that this lock protects has ever been written. The answer comes from a mark
  /// that `markUsed` leaves in the lock file, so it remains true if the protected file is lost.
  boolean wasUsed() throws IOException {
    return lock.size() > 0;
  }

  /// Leaves the mark and syncs it. The lock file's name must be durable already.
  void markUsed(Disk disk) throws IOException {
    lock.write(ByteBuffer.allocate(1), 0);
    disk.sync(lock);
  }

  @Override
  public void close() throws IOException {
    try {
      lock.close();
    } finally {
      HELD.remove(path);
    }
  }
}
