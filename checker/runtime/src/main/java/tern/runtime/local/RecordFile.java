package tern.runtime.local;

import io.vavr.collection.Vector;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.runtime.StopException;
import tern.runtime.wire.Frames;
import tern.runtime.wire.Wire;
import tern.runtime.wire.WireException;

/// A journal file: a header, followed by records in [Frames]. The header holds the magic number
/// `TERN`, the format version, and the synced length, which is the length of the file at the last
/// sync. The synced length is stored twice, the second time with its bits inverted.
///
/// Every record within the synced length must be intact. A damaged record beyond it was never
/// acknowledged, and is dropped. The header is updated after each sync, so the new synced length
/// becomes durable only with the next sync.
final class RecordFile<T> implements AutoCloseable {
  static final int MAGIC = 0x5445524E;
  private static final int HEADER_BYTES = 24;

  private final Path path;
  private final Class<T> type;
  private final Disk disk;
  private final LockFile lockFile;

  /// The open file; null until the first [#replace].
  private @Nullable FileChannel file;

  RecordFile(Path path, Class<T> type, Disk disk) {
    this.path = path;
    this.type = type;
    this.disk = disk;
    try {
      lockFile = new LockFile(path);
    } catch (IOException e) {
      throw new StopException("cannot open " + path, e);
    }
  }

  Vector<T> read() {
    try {
      if (Files.exists(path)) {
        try (var in = new BufferedInputStream(Files.newInputStream(path))) {
          return readRecords(in);
        }
      }
      if (lockFile.wasUsed()) {
        throw new StopException(path + " is missing");
      }
      return Vector.empty();
    } catch (IOException e) {
      throw new StopException("cannot read " + path, e);
    }
  }

  private Vector<T> readRecords(InputStream in) throws IOException {
    long synced = readSyncedLength(ByteBuffer.wrap(in.readNBytes(HEADER_BYTES)));
    var all = new ArrayList<T>();
    var why = "the record's length is wrong";
    long position = HEADER_BYTES;
    try {
      while (true) {
        var frame = readFrame(in);
        var record = Frames.next(type, frame, Frames.LONGEST);
        if (record == null) {
          break;
        }
        all.add(record);
        position += frame.limit();
      }
    } catch (WireException e) {
      why = e.getMessage();
    }
    if (position < synced) {
      throw new StopException(
          "%s is damaged in the record at byte %s: %s".formatted(path, position, why));
    }
    return Vector.ofAll(all);
  }

  /// Reads the next frame, or as much of it as the file holds.
  private static ByteBuffer readFrame(InputStream in) throws IOException {
    in.mark(Integer.BYTES);
    var start = ByteBuffer.wrap(in.readNBytes(Integer.BYTES));
    in.reset();
    int length = start.limit() < Integer.BYTES ? 0 : start.getInt();
    return ByteBuffer.wrap(in.readNBytes(Frames.HEAD + Math.clamp(length, 0, Frames.LONGEST)));
  }

  /// Checks the header, and returns the synced length that it holds.
  private long readSyncedLength(ByteBuffer in) throws IOException {
    if (in.remaining() < HEADER_BYTES || in.getInt() != MAGIC) {
      throw new StopException(path + " is not a Tern journal: it has no valid header");
    }
    int version = in.getInt();
    if (version != Wire.VERSION) {
      throw new StopException(
          "%s has format version %s, not %s".formatted(path, version, Wire.VERSION));
    }
    long synced = in.getLong();
    if (synced != ~in.getLong()) {
      throw new StopException(path + " has a damaged header");
    }
    long size = Files.size(path);
    if (synced > size) {
      throw new StopException(
          "%s is truncated: it has %s of %s bytes".formatted(path, size, synced));
    }
    return synced;
  }

  /// Atomically replaces the file with a new one that holds `records`. A process must call this
  /// before its first [#append].
  void replace(List<T> records) {
    var fresh = path.resolveSibling(path.getFileName() + ".new");
    try {
      boolean first = file == null;
      if (file != null) {
        file.close();
      }
      var next =
          FileChannel.open(
              fresh,
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              StandardOpenOption.TRUNCATE_EXISTING);
      file = next;
      write(next.position(HEADER_BYTES), records);
      writeHeader(next);
      disk.sync(next);
      Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE);
      disk.syncDirectory(path.resolveSibling("."));
      if (first) {
        disk.syncAncestors(path.resolveSibling("."));
        lockFile.markUsed(disk);
      }
    } catch (IOException | WireException e) {
      throw new StopException("cannot write " + path, e);
    }
  }

  void append(List<T> records) {
    var out = Objects.requireNonNull(file, "a journal begins with a checkpoint");
    try {
      write(out, records);
      disk.sync(out);
      writeHeader(out);
    } catch (IOException | WireException e) {
      throw new StopException("cannot write " + path, e);
    }
  }

  private void write(FileChannel out, List<T> records) throws IOException {
    for (var record : records) {
      if (!Slices.write(out, Frames.of(type, record, Frames.LONGEST))) {
        throw new IOException("the file takes no more data");
      }
    }
  }

  /// Writes the header, with the current position as the synced length.
  private static void writeHeader(FileChannel out) throws IOException {
    long length = out.position();
    out.write(
        ByteBuffer.allocate(HEADER_BYTES)
            .putInt(MAGIC)
            .putInt(Wire.VERSION)
            .putLong(length)
            .putLong(~length)
            .flip(),
        /* position= */ 0);
  }

  @Override
  public void close() {
    try (lockFile) {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      throw new StopException("cannot close " + path, e);
    }
  }
}
