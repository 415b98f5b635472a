package tern.cli.traces;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/// A stream that can be read a second time. The bytes of a pipe are copied for that, at first to
/// memory and then to a temporary file. Closing this stream has no effect, so a parser may do so.
final class RereadableInput extends InputStream {
  static final int MEMORY_BYTES = 4 << 20;

  private final InputStream source;

  /// A second stream of the same regular file; null for a pipe.
  private final @Nullable InputStream second;

  private final ByteArrayOutputStream start = new ByteArrayOutputStream();

  /// The bytes after [#start]; null if there are none.
  private @Nullable FileChannel rest;

  private boolean isCopying;

  /// The reason why the copy is incomplete, or null.
  private @Nullable IOException failure;

  RereadableInput(InputStream source, @Nullable InputStream second) {
    this.source = source;
    this.second = second;
    this.isCopying = second == null;
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = source.read(bytes, offset, length);
    if (isCopying && count > 0) {
      try {
        copy(bytes, offset, count);
      } catch (IOException e) {
        failure = e; // it matters only to a second reading
        dropCopy();
      }
    }
    return count;
  }

  private void copy(byte[] bytes, int offset, int count) throws IOException {
    if (start.size() < MEMORY_BYTES) {
      start.write(bytes, offset, count);
      return;
    }
    if (rest == null) {
      rest = FileChannel.open(Files.createTempFile("tern-", ".log"), READ, WRITE, DELETE_ON_CLOSE);
    }
    Channels.newOutputStream(rest).write(bytes, offset, count);
  }

  /// Returns the input from its first byte. Call it at most once, and before [#dropCopy].
  ///
  /// @throws IOException if a pipe could not be copied
  InputStream again() throws IOException {
    if (failure != null) {
      throw failure;
    }
    if (second != null) {
      return second;
    }
    var afterStart =
        rest == null
            ? source
            : new SequenceInputStream(Channels.newInputStream(rest.position(0)), source);
    return new SequenceInputStream(new ByteArrayInputStream(start.toByteArray()), afterStart);
  }

  /// Deletes the copy of a pipe, and copies no further bytes.
  void dropCopy() {
    isCopying = false;
    try (var _ = rest) {
      rest = null;
    } catch (IOException _) {
      // Nothing reads the copy any more.
    }
  }
}
