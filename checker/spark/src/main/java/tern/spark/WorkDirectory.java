package tern.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FSError;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.jspecify.annotations.Nullable;
import tern.support.Excerpt;
import tern.support.UserError;

/// The stored levels of a search, in any file system that Hadoop supports.
///
/// `search` identifies the model and the version of Tern. `level-N/` has a file of states for each
/// attempt of a task, and `level-N.done` names those that count. That file is renamed into place
/// last, so a level is either whole or absent. Each file is a sequence of blocks, and a block is
/// its length, its CRC-32C and its bytes.
///
/// Finishing a level deletes every other file of that level, so a driver holds a [DriverLock] from
/// [#open] until [#close]. An executor needs none.
final class WorkDirectory implements AutoCloseable {
  private static final String IDENTITY = "search";
  private static final String DRAFT = "draft-";
  private static final int BLOCK_HEADER = 2 * Integer.BYTES;
  private static final ObjectInputFilter OWN_CLASSES =
      ObjectInputFilter.Config.createFilter("tern.**;java.lang.*;java.util.*;!*");

  private final String name;
  private final Path root;
  private final FileSystem files;
  private @Nullable DriverLock lock;

  WorkDirectory(String name, Configuration hadoop) {
    this.name = name;
    try {
      var path = new Path(name);
      var system = path.getFileSystem(hadoop);
      this.root = system.makeQualified(path);
      this.files = system instanceof LocalFileSystem local ? local.getRaw() : system;
    } catch (IOException | RuntimeException e) {
      throw failure("use", e);
    }
  }

  /// Returns the directory's absolute address.
  String address() {
    return root.toString();
  }

  /// Prepares the directory for a search, or checks that it belongs to the same search, and locks
  /// it. Another version's search of the same model is set aside, with a line to `notes`.
  void open(SequencedMap<String, String> identity, Consumer<String> notes) {
    var file = new Path(root, IDENTITY);
    if (!orFail("read", () -> files.exists(file))) {
      if (orFail("read", () -> files.exists(root) && !isUnused())) {
        throw new UserError(name + " holds other files; name a new or empty --work-dir");
      }
      createAtomically(file, identity);
    }
    var stored = readObject(file, Map.class);
    if (Objects.equals(stored.get(Identity.MODEL), identity.get(Identity.MODEL))
        && !Objects.equals(stored.get(Identity.VERSION), identity.get(Identity.VERSION))) {
      takeLock().close(); // that version may still be running
      notes.accept(
          "%s was written by another version of Tern, so the exploration starts again; the old directory is kept as %s"
              .formatted(name, orFail("rename", this::setAside)));
      createAtomically(file, identity);
    } else {
      requireSame(stored, identity);
    }
    lock = takeLock();
  }

  private DriverLock takeLock() {
    return orFail("write to", () -> DriverLock.take(files, root, DriverLock.PATIENCE))
        .orElseThrow(this::inUseError);
  }

  @Override
  public void close() {
    if (lock != null) {
      lock.close();
    }
  }

  private void requireSame(Map<?, ?> stored, SequencedMap<String, String> identity) {
    identity.forEach((key, wanted) -> {
      var found = String.valueOf(stored.get(key));
      if (!found.equals(wanted)) {
        throw new UserError(
            "%s belongs to another search: %s is %s there, not %s; name another --work-dir"
                .formatted(name, key, Excerpt.of(found), Excerpt.of(wanted)));
      }
    });
  }

  /// Renames the directory to the first unused name among `NAME.old`, `NAME.old2`, ...
  private String setAside() throws IOException {
    var old = root.suffix(".old");
    for (int number = 2; files.exists(old); number++) {
      old = root.suffix(".old" + number);
    }
    if (!files.rename(root, old)) {
      throw new IOException("it belongs to another version of Tern; name another --work-dir");
    }
    return old.getName();
  }

  private boolean isUnused() throws IOException {
    return files.getFileStatus(root).isDirectory()
        && Stream.of(files.listStatus(root))
            .allMatch(it -> it.getPath().getName().startsWith(DRAFT));
  }

  boolean hasLevel(int depth) {
    return orFail("read", () -> files.exists(doneFile(depth)));
  }

  Level readLevel(int depth) {
    return readObject(doneFile(depth), Level.class);
  }

  /// Marks a level as finished, and deletes the files of its failed attempts.
  void finishLevel(int depth, Level level) {
    if (!orFail("read", Objects.requireNonNull(lock)::isHeld)) {
      throw inUseError();
    }
    createAtomically(doneFile(depth), level);
    var kept = level.parts().stream().map(Level.Part::file).toList();
    var directory = levelDirectory(depth);
    var all =
        orFail(
            "read",
            () -> files.exists(directory) ? files.listStatus(directory) : new FileStatus[0]);
    Stream.of(all)
        .filter(it -> !kept.contains(it.getPath().getName()))
        .forEach(
            it -> orFail("write to", () -> files.delete(it.getPath(), /* recursive= */ false)));
  }

  private Path levelDirectory(int depth) {
    return new Path(root, "level-" + depth);
  }

  private Path doneFile(int depth) {
    return levelDirectory(depth).suffix(".done");
  }

  /// Writes a serialised object to a new file, which appears whole or not at all.
  private void createAtomically(Path file, Object content) {
    var draft = new Path(root, DRAFT + UUID.randomUUID());
    var bytes = new ByteArrayOutputStream();
    boolean renamed =
        orFail(
            "write to",
            () -> {
              try (var out = new ObjectOutputStream(bytes)) {
                out.writeObject(content);
              }
              try (var writer = new Writer(draft)) {
                writer.write(bytes.toByteArray());
                var _ = writer.finish();
              }
              return !files.exists(file) && files.rename(draft, file);
            });
    if (!renamed) {
      throw inUseError();
    }
  }

  UserError inUseError() {
    return new UserError(name + " is in use by another search; end that one first");
  }

  private <T> T readObject(Path file, Class<T> type) {
    byte[] bytes =
        orFail("read", () -> new Reader(file, files.getFileStatus(file).getLen()).next());
    return orFail(
        "read",
        () -> {
          try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            in.setObjectInputFilter(OWN_CLASSES);
            return type.cast(in.readObject());
          }
        });
  }

  /// Returns the blocks of states of a part.
  Iterator<byte[]> readStates(int depth, Level.Part part) {
    return part.fileBytes() == 0
        ? Collections.emptyIterator()
        : new Reader(new Path(levelDirectory(depth), part.file()), part.fileBytes());
  }

  /// Returns a writer for the states of one attempt of a task.
  Writer stateWriter(int depth, String file) {
    return new Writer(new Path(levelDirectory(depth), file));
  }

  /// Reads the blocks of a file, and closes it after the last.
  private final class Reader implements Iterator<byte[]> {
    private final Path file;
    private final FSDataInputStream in;
    private long left;

    Reader(Path file, long length) {
      this.file = file;
      this.left = length;
      if (length < BLOCK_HEADER
          || orFail("read", () -> files.getFileStatus(file).getLen()) != length) {
        throw damaged();
      }
      this.in = orFail("read", () -> files.open(file));
    }

    @Override
    public boolean hasNext() {
      return left > 0;
    }

    @Override
    public byte[] next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return orFail("read", this::block);
    }

    private byte[] block() throws IOException {
      int length = in.readInt();
      int checksum = in.readInt();
      byte[] block = in.readNBytes(Math.max(0, length));
      left -= BLOCK_HEADER + block.length;
      boolean intact = block.length == length && checksum(block) == checksum;
      if (!intact || !hasNext()) {
        in.close();
      }
      if (!intact) {
        throw damaged();
      }
      return block;
    }

    private UserError damaged() {
      return new UserError(file + " is damaged; start again with another --work-dir");
    }
  }

  /// Writes blocks to a file, which it creates for the first. Closing it deletes an unfinished
  /// file.
  final class Writer implements AutoCloseable {
    private final Path file;
    private @Nullable FSDataOutputStream out;

    private Writer(Path file) {
      this.file = file;
    }

    void write(byte[] block) {
      orFail(
          "write to",
          () -> {
            if (out == null) {
              out = files.create(file, /* overwrite= */ false);
            }
            out.writeInt(block.length);
            out.writeInt(checksum(block));
            out.write(block);
            return out;
          });
    }

    /// Makes the file durable, and returns its length.
    long finish() {
      long length =
          orFail(
              "write to",
              () -> {
                try (var stream = out) {
                  if (stream != null && stream.hasCapability("hsync")) {
                    stream.hsync();
                  }
                  return stream == null ? 0 : stream.getPos();
                }
              });
      out = null;
      return length;
    }

    @Override
    public void close() {
      try (var unfinished = out) {
        if (unfinished != null) {
          files.delete(file, /* recursive= */ false);
        }
      } catch (IOException | FSError _) {
        // The failure that left the file unfinished is being reported.
      }
    }
  }

  private static int checksum(byte[] block) {
    var crc = new CRC32C();
    crc.update(block);
    return (int) crc.getValue();
  }

  /// Runs a file operation, and turns its failure into the error "cannot VERB DIRECTORY".
  private <T> T orFail(String verb, Callable<T> call) {
    try {
      return call.call();
    } catch (UserError e) {
      throw e;
    } catch (Exception | FSError e) { // Hadoop reports a full local disk as an Error
      throw failure(verb, e);
    }
  }

  private UserError failure(String verb, Throwable e) {
    var reason = e instanceof FSError && e.getCause() != null ? e.getCause() : e;
    return new UserError("cannot %s %s: %s".formatted(verb, name, reason.getMessage()), e);
  }
}
