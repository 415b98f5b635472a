package tern.checker.cli.traces;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.tla.support.TextFiles;

/// A stream that can be read a second time. A regular file is opened again, and the bytes of a pipe
/// are copied to a temporary file. Closing this stream has no effect, so a parser may do so.
final class RereadableInput extends InputStream {
  private final InputStream source;

  /// Null for a pipe.
  private final @Nullable Path file;

  /// Null if the bytes are not copied.
  private @Nullable FileChannel copy;

  /// Wraps the stream of a regular file, or of a pipe if `file` is null.
  RereadableInput(InputStream source, @Nullable Path file) {
    this.source = source;
    this.file = file;
    this.copy = file == null ? temporaryFile() : null;
  }

  private static @Nullable FileChannel temporaryFile() {
    try {
      return FileChannel.open(Files.createTempFile("tern-", ".log"), READ, WRITE, DELETE_ON_CLOSE);
    } catch (IOException _) {
      return null; // most logs are read only once
    }
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = source.read(bytes, offset, length);
    var unwritten = ByteBuffer.wrap(bytes, offset, Math.max(count, 0));
    try {
      while (copy != null && unwritten.hasRemaining()) {
        copy.write(unwritten);
      }
    } catch (IOException _) {
      dropCopy(); // a full disk must not end the first reading
    }
    return count;
  }

  /// Returns what `reader` makes of the input from its first byte. Empty for a pipe without a copy.
  <T> Optional<T> readAgain(Function<InputStream, T> reader) {
    if (file != null) {
      return Optional.of(TextFiles.read(file, reader));
    }
    try {
      return copy == null
          ? Optional.empty()
          : Optional.of(
              reader.apply(
                  new SequenceInputStream(Channels.newInputStream(copy.position(0)), source)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Deletes the copy of a pipe, and copies no further bytes.
  void dropCopy() {
    try (var _ = copy) {
      copy = null;
    } catch (IOException _) {
      // Nothing reads the copy any more.
    }
  }
}
