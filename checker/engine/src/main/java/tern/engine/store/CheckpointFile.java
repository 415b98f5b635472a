package tern.engine.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/// The file that stores the checkpoints of an exploration, as an append-only sequence of atomic
/// commits. Bytes after the last commit are ignored. The file is locked while it is open.
///
/// ```
/// 0   magic, 8 bytes; format, 4 bytes
/// 12  two slots, 20 bytes each: a commit's end offset (8 bytes), its sequence number (4),
///     the checksum from offset 52 to that end (4), the checksum of these 16 bytes (4)
/// 52  the identity; then the data of each commit
/// ```
///
/// A commit appends its data and syncs, then overwrites the older slot and syncs. So after a crash
/// at any moment one slot is valid, and so is all data up to the end that it records. If that data
/// fails its checksum, the file is damaged. Checksums are CRC-32C.
public final class CheckpointFile implements AutoCloseable {
  private static final long MAGIC = ByteBuffer.wrap("TernCkpt".getBytes(US_ASCII)).getLong();
  private static final int FORMAT = 1;
  private static final int SLOTS_OFFSET = 12;
  private static final int DATA_OFFSET = SLOTS_OFFSET + 2 * CheckpointSlot.SIZE;
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path path;
  private final FileChannel channel;
  private final SortedMap<String, String> identity;
  private int commits;
  private long end = DATA_OFFSET;

  /// The running checksum of all committed data, or null if it must be recomputed from the file.
  private @Nullable CRC32C sum = new CRC32C();

  private CheckpointFile(Path path, FileChannel channel, SortedMap<String, String> identity) {
    this.path = path;
    this.channel = channel;
    this.identity = Collections.unmodifiableSortedMap(identity);
  }

  /// Creates a checkpoint file that has no commit yet.
  ///
  /// @param identity key-value pairs that describe the run, stored with the first commit. Before
  ///   resuming, the caller must compare them with those of the new run.
  /// @throws CheckpointException if the file already exists or cannot be written
  public static CheckpointFile create(Path path, SortedMap<String, String> identity) {
    return create(path, identity, DiskSync.DISK);
  }

  static CheckpointFile create(Path path, SortedMap<String, String> identity, DiskSync sync) {
    var channel = openLocked(path, "write", CREATE_NEW, READ, WRITE);
    try {
      var head = ByteBuffer.allocate(DATA_OFFSET).putLong(MAGIC).putInt(FORMAT).rewind();
      channel.write(head, 0);
      sync.forceName(path);
      return new CheckpointFile(path, channel, identity);
    } catch (IOException e) {
      closeAndDelete(path, channel);
      throw failed("write", path, e);
    }
  }

  /// Opens an existing checkpoint file in order to resume from its last commit.
  ///
  /// @throws CheckpointException if the file is missing, locked, damaged or has no commit
  public static CheckpointFile open(Path path) {
    var channel = openLocked(path, "resume from", READ, WRITE);
    try {
      return atLastCommit(path, channel);
    } catch (IOException e) {
      closeQuietly(channel);
      throw failed("read", path, e);
    } catch (CheckpointException e) {
      closeQuietly(channel);
      throw e;
    }
  }

  /// Opens and locks a file.
  ///
  /// @param verb the action in an error message, such as `write`
  private static FileChannel openLocked(Path path, String verb, OpenOption... options) {
    if (Files.isDirectory(path)) {
      throw new CheckpointException("cannot " + verb + " " + path + ": it is a directory");
    }
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw new CheckpointException("cannot " + verb + " " + path + ": it is not a regular file");
    }
    try {
      var channel = FileChannel.open(path, options);
      if (!tryLock(channel)) {
        closeQuietly(channel);
        throw new CheckpointException(path + " is in use by another run");
      }
      return channel;
    } catch (IOException e) {
      throw failed(verb, path, e);
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException ignored) {
      return false;
    }
  }

  /// Validates the header and the checksum, and returns the file as of its last commit.
  private static CheckpointFile atLastCommit(Path path, FileChannel channel) throws IOException {
    var head = ByteBuffer.allocate(DATA_OFFSET);
    boolean atEndOfFile = false;
    while (head.hasRemaining() && !atEndOfFile) {
      atEndOfFile = channel.read(head, head.position()) < 0;
    }
    head.flip();
    if (head.remaining() < SLOTS_OFFSET || head.getLong() != MAGIC) {
      throw new CheckpointException(path + " is not a Tern checkpoint");
    }
    int format = head.getInt();
    if (format != FORMAT) {
      throw new CheckpointException(
          "%s has checkpoint format %s, but this Tern reads only format %s"
              .formatted(path, format, FORMAT));
    }
    var one = CheckpointSlot.read(head);
    var other = CheckpointSlot.read(head);
    var latest = one.number() > other.number() ? one : other;
    if (latest.equals(CheckpointSlot.NONE)) {
      throw new CheckpointException(
          path
              + " is damaged, or its run ended before saving anything; delete it and explore again");
    }
    var sum = CheckpointSlot.checksumOf(channel, DATA_OFFSET, latest.end());
    if (sum == null || (int) sum.getValue() != latest.sum()) {
      throw new CheckpointException(
          path + " is damaged (wrong length or checksum); delete it and explore again");
    }
    var file =
        new CheckpointFile(path, channel, readIdentity(input(channel.position(DATA_OFFSET))));
    file.commits = latest.number();
    file.end = latest.end();
    file.sum = sum;
    return file;
  }

  private static DataInputStream input(FileChannel channel) {
    return new DataInputStream(
        new BufferedInputStream(Channels.newInputStream(channel), BUFFER_BYTES));
  }

  private static SortedMap<String, String> readIdentity(DataInputStream in) throws IOException {
    var identity = new TreeMap<String, String>();
    for (int i = in.readInt(); i > 0; i--) {
      identity.put(in.readUTF(), in.readUTF());
    }
    return identity;
  }

  private void writeIdentity(DataOutputStream out) throws IOException {
    out.writeInt(identity.size());
    for (var line : identity.entrySet()) {
      out.writeUTF(line.getKey());
      out.writeUTF(line.getValue());
    }
  }

  public Path path() {
    return path;
  }

  /// Returns the key-value pairs that describe the run that created this file.
  public SortedMap<String, String> identity() {
    return identity;
  }

  /// Returns the number of commits in the file.
  public int commits() {
    return commits;
  }

  /// Whether the file has no commit yet.
  public boolean isEmpty() {
    return commits == 0;
  }

  /// Returns the file's length in bytes, up to the end of the last commit.
  public long length() {
    return end;
  }

  /// Returns a stream of the data of all commits, oldest first.
  public DataInputStream readCommits() throws IOException {
    var in = input(channel.position(DATA_OFFSET));
    var _ = readIdentity(in); // it precedes the first commit
    return in;
  }

  /// A callback that writes the data of one commit.
  public interface Content {
    void write(DataOutputStream out) throws IOException;
  }

  /// Appends a commit. If this throws, the previous commit remains valid.
  public void commit(Content content) throws IOException {
    var checksum = sum != null ? sum : CheckpointSlot.checksumOf(channel, DATA_OFFSET, end);
    if (checksum == null) {
      throw new IOException("the file was truncated during the run");
    }
    sum = null; // if this commit fails, `checksum` includes bytes that were never committed
    channel.truncate(end).position(end);
    var out =
        new DataOutputStream(
            new BufferedOutputStream(
                new CheckedOutputStream(Channels.newOutputStream(channel), checksum),
                BUFFER_BYTES));
    if (commits == 0) {
      writeIdentity(out);
    }
    content.write(out);
    out.flush();
    var slot = new CheckpointSlot(channel.position(), commits + 1, (int) checksum.getValue());
    channel.force(/* metaData= */ false);
    long olderSlot = slot.number() % 2; // the commits use the two slots in turn
    channel.write(slot.toBytes(), SLOTS_OFFSET + olderSlot * CheckpointSlot.SIZE);
    channel.force(/* metaData= */ false);
    commits = slot.number();
    end = slot.end();
    sum = checksum;
  }

  /// Truncates the file to the last commit, to free the disk space that a failed commit used.
  public void rollBack() {
    try {
      channel.truncate(end);
    } catch (IOException ignored) {
      // Harmless: the next commit overwrites the leftover bytes.
    }
  }

  /// Closes and deletes the file. Call this when the file holds nothing worth resuming.
  public void delete() {
    closeAndDelete(path, channel);
  }

  private static void closeAndDelete(Path path, FileChannel channel) {
    closeQuietly(channel);
    try {
      Files.deleteIfExists(path);
    } catch (IOException ignored) {
      // The file stays, and a later attempt to resume from it is refused.
    }
  }

  @Override
  public void close() {
    closeQuietly(channel);
  }

  private static void closeQuietly(FileChannel channel) {
    try {
      channel.close();
    } catch (IOException ignored) {
      // Nothing is lost: every commit was already synced.
    }
  }

  private static CheckpointException failed(String verb, Path path, IOException e) {
    return new CheckpointException("cannot " + verb + " " + path + ": " + reason(e), e);
  }

  /// Returns the reason for an I/O failure as a short phrase, for an error message.
  public static String reason(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "the file already exists";
      case FileSystemException f when f.getReason() != null -> String.valueOf(f.getReason());
      default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    };
  }
}
