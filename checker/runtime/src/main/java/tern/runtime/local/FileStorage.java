package tern.runtime.local;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import tern.kernel.Dir;
import tern.kernel.cache.Tree;
import tern.runtime.Answer;
import tern.runtime.StopException;
import tern.runtime.Storage;
import tern.runtime.TreeChange;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Wire;
import tern.runtime.wire.WireException;

/// A [Storage] that keeps small files in a file-system directory that all ranks share. A newly
/// written file is dirty: it exists only in memory and in the journal, until it is written to the
/// shared directory and synced. An export therefore carries only the dirty files.
///
/// To write a file, create an update with [#write]. To read a file, use its name as the query.
public final class FileStorage implements Storage {
  /// The number of files written back per tick, on the server's thread.
  private static final int FILES_PER_TICK = 4;

  private static final int MAX_NAME_BYTES = 255;

  /// The name of the file in the shared directory that holds the store's [#identity].
  private static final String IDENTITY_FILE = ".tern-store";

  /// The [#identity] of a store that lacks that file.
  private static final long NO_IDENTITY = 0;

  /// The estimated number of bytes that a dirty file occupies in addition to its name and content.
  private static final int OVERHEAD = 64;

  /// An update: the new content of one file.
  private record Put(String name, Bytes content) {}

  /// The dirty files of one directory, as an export carries them. The two lists are in the same
  /// order.
  private record Folder(Vector<String> names, Vector<Bytes> contents) {}

  private final Path root;
  private final Map<Dir, Map<String, Bytes>> dirty = new LinkedHashMap<>();
  private long dirtyBytes;

  /// Creates a storage over the shared directory `root`, which [#create] must have prepared.
  public FileStorage(Path root) {
    this.root = root;
  }

  /// Creates the directories of a new cluster's tree under `root`, and gives the store an
  /// [#identity] unless it has one or `root` is read-only.
  public static void create(Path root, Tree tree) throws IOException {
    create(root, tree, Disk.PLAIN);
  }

  static synchronized void create(Path root, Tree tree, Disk disk) throws IOException {
    for (var d : tree.parent().keysIterator()) {
      Files.createDirectories(path(root, d));
    }
    ensureIdentity(root, disk);
    for (var d : tree.parent().keysIterator()) {
      if (d.equals(Dir.ROOT) || !tree.childrenOf(d).isEmpty()) {
        disk.syncDirectory(path(root, d));
      }
    }
    disk.syncAncestors(root);
  }

  /// Writes the identity file if it is missing and can be written. Syncs an existing one too,
  /// because its writer may have died first.
  private static void ensureIdentity(Path root, Disk disk) throws IOException {
    var path = root.resolve(IDENTITY_FILE);
    if (Files.isWritable(root) && readIdentity(root) == NO_IDENTITY) {
      try (var out = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          var _ = out.lock()) {
        if (out.size() == 0) {
          out.write(ByteBuffer.wrap(Bytes.of(UUID.randomUUID() + "\n").toArray()));
        }
      }
    }
    if (Files.exists(path)) {
      try (var file = FileChannel.open(path)) {
        disk.sync(file);
      }
    }
  }

  /// Returns the file-system path under `root` that holds the files of directory `d`.
  public static Path path(Path root, Dir d) {
    Path path;
    try {
      path = Path.of(root.toString(), d.path()).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      throw new StopException("the file system cannot name the directory " + d, e);
    }
    if (!path.startsWith(root.toAbsolutePath().normalize())) {
      throw new StopException("the directory " + d + " is not below " + root);
    }
    return path;
  }

  /// Returns the update that sets the content of the named file, for an `Operation.Write`.
  public static Bytes write(String name, Bytes content) {
    return Wire.write(Put.class, new Put(name, content));
  }

  private static boolean isValidName(String name) {
    return !List.of("", ".", "..").contains(name)
        && name.indexOf('/') < 0
        && name.indexOf('\0') < 0
        && Bytes.of(name).size() <= MAX_NAME_BYTES;
  }

  private boolean canBeFile(Dir dir, String name) {
    try {
      return isValidName(name)
          && !(dir.equals(Dir.ROOT) && name.equals(IDENTITY_FILE))
          && !Files.isDirectory(path(root, dir).resolve(name));
    } catch (InvalidPathException _) {
      return false;
    }
  }

  @Override
  public Option<String> objection(Dir dir, Bytes update) {
    try {
      return Option.when(!canBeFile(dir, Wire.read(Put.class, update).name()), "invalid file name");
    } catch (WireException e) {
      return Option.some("the update is not a file write: " + e.getMessage());
    }
  }

  @Override
  public Option<String> objection(TreeChange change) {
    if (change.removes()) {
      try (var files = Files.list(path(root, change.from()))) {
        return Option.when(
            dirty.containsKey(change.from()) || files.findAny().isPresent(),
            change.from() + " is not empty");
      } catch (IOException e) {
        throw new StopException("cannot list " + path(root, change.from()), e);
      }
    }
    var name = change.to().path().substring(change.to().path().lastIndexOf('/') + 1);
    return Option.when(
        !canBeFile(change.target(), name)
            || read(change.target(), Bytes.of(name)) instanceof Answer.Done,
        "the name " + change.to() + " is taken or too long");
  }

  @Override
  public void apply(Dir dir, Bytes update) {
    var put = Wire.read(Put.class, update);
    var old = dirty.computeIfAbsent(dir, _ -> new LinkedHashMap<>()).put(put.name(), put.content());
    dirtyBytes += dirtySize(put.name(), put.content());
    if (old != null) {
      dirtyBytes -= dirtySize(put.name(), old);
    }
  }

  private static long dirtySize(String name, Bytes content) {
    return (long) OVERHEAD + name.length() + content.size();
  }

  @Override
  public long size(Predicate<Dir> dirs) {
    return dirty.entrySet().stream()
        .filter(it -> dirs.test(it.getKey()))
        .mapToLong(it -> totalDirtySize(it.getValue()))
        .sum();
  }

  private static long totalDirtySize(Map<String, Bytes> files) {
    return files.entrySet().stream().mapToLong(it -> dirtySize(it.getKey(), it.getValue())).sum();
  }

  /// Returns an eighth of the heap, or the default if that is less.
  @Override
  public long capacity() {
    return Math.min(Storage.super.capacity(), Runtime.getRuntime().maxMemory() / 8);
  }

  /// Whether the dirty files fill an eighth of the capacity.
  @Override
  public boolean isBehind() {
    return dirtyBytes > capacity() / 8;
  }

  @Override
  public long identity() {
    return readIdentity(root);
  }

  /// Returns the checksum of the identity file, or [#NO_IDENTITY] if there is no such file.
  private static long readIdentity(Path root) {
    try {
      var crc = new CRC32C();
      crc.update(Files.readAllBytes(root.resolve(IDENTITY_FILE)));
      return crc.getValue();
    } catch (NoSuchFileException _) {
      return NO_IDENTITY;
    } catch (IOException e) {
      throw new StopException("cannot read " + root.resolve(IDENTITY_FILE), e);
    }
  }

  @Override
  public Answer read(Dir dir, Bytes query) {
    var name = query.toString();
    var content = dirty.getOrDefault(dir, Map.of()).get(name);
    if (content != null) {
      return new Answer.Done(content);
    }
    if (!canBeFile(dir, name)) {
      return new Answer.Refused("invalid file name");
    }
    var file = path(root, dir).resolve(name);
    try {
      return new Answer.Done(Bytes.of(Files.readAllBytes(file)));
    } catch (NoSuchFileException _) {
      if (!Files.isDirectory(path(root, dir))) {
        throw new StopException(path(root, dir) + " is missing; restore it");
      }
      return new Answer.Refused("there is no such file");
    } catch (IOException e) {
      throw new StopException("cannot read " + file, e);
    }
  }

  @Override
  public TreeMap<Dir, Bytes> pack(Predicate<Dir> dirs) {
    return TreeMap.ofAll(dirty)
        .filterKeys(dirs)
        .mapValues(files ->
            Wire.write(
                Folder.class,
                new Folder(Vector.ofAll(files.keySet()), Vector.ofAll(files.values()))));
  }

  @Override
  public void unpack(Dir dir, Bytes contents) {
    var folder = Wire.read(Folder.class, contents);
    var files = LinkedHashMap.<String, Bytes>newLinkedHashMap(folder.names().size());
    var contentsInOrder = folder.contents().iterator();
    folder.names().forEach(name -> files.put(name, contentsInOrder.next()));
    dirtyBytes += totalDirtySize(files) - totalDirtySize(dirty.getOrDefault(dir, Map.of()));
    dirty.put(dir, files);
  }

  @Override
  public void retain(Predicate<Dir> dirs) {
    dirtyBytes -= size(dirs.negate());
    dirty.keySet().removeIf(dirs.negate());
  }

  @Override
  public void reshape(TreeChange change) {
    var from = path(root, change.from());
    var to = path(root, change.to());
    try {
      if (change.makes()) {
        Files.createDirectories(to);
      } else if (change.removes()) {
        Files.deleteIfExists(from);
      } else if (Files.exists(from)) {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      }
      // Sync the parent directories, which hold the changed names.
      Disk.syncNames(from.resolveSibling("."));
      Disk.syncNames(to.resolveSibling("."));
    } catch (IOException e) {
      throw new StopException("cannot " + change + " in " + root, e);
    }
    var moved = TreeMap.ofAll(dirty).filterKeys(change::moves);
    dirty.keySet().removeIf(change::moves);
    moved.forEach((d, files) -> dirty.put(change.renamed(d), files));
  }

  @Override
  public void writeBack(Predicate<Dir> writable) {
    writeBack(writable, FILES_PER_TICK);
  }

  /// Writes back up to `maxFiles` dirty files of one writable directory, taking the directories in
  /// rotation. A file that a crash leaves half written is restored from the journal.
  public void writeBack(Predicate<Dir> writable, int maxFiles) {
    dirty.keySet().stream().filter(writable).findFirst().ifPresent(d -> saveDirty(d, maxFiles));
  }

  /// Saves some dirty files of a directory. If any remain, the directory goes to the end of the
  /// rotation.
  private void saveDirty(Dir d, int maxFiles) {
    var files = Objects.requireNonNull(dirty.remove(d));
    var rest = files.entrySet().iterator();
    try {
      for (int i = 0; i < maxFiles && rest.hasNext(); i++) {
        var file = rest.next();
        save(path(root, d).resolve(file.getKey()), file.getValue());
        dirtyBytes -= dirtySize(file.getKey(), file.getValue());
        rest.remove();
      }
      Disk.syncNames(path(root, d));
    } catch (IOException e) {
      throw new StopException("cannot write to " + path(root, d), e);
    }
    if (!files.isEmpty()) {
      dirty.put(d, files);
    }
  }

  private static void save(Path file, Bytes content) throws IOException {
    try (var out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      var bytes = ByteBuffer.wrap(content.toArray());
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
      Disk.PLAIN.sync(out.truncate(content.size()));
    }
  }

  /// Returns the number of files that have not been written back yet.
  public int dirtyFiles() {
    return dirty.values().stream().mapToInt(Map::size).sum();
  }
}
