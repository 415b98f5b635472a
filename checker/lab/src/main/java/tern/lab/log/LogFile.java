package tern.lab.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.XZInputStream;
import tern.support.TextFiles;
import tern.support.UserError;

/// A file, or standard input, in UTF-8 or UTF-16, that may be compressed with gzip or xz. It is
/// opened at the first read.
public final class LogFile implements AutoCloseable {
  /// The first bytes of zstd, bzip2, zip and lz4, in hexadecimal.
  private static final String UNREADABLE_MAGIC = "(28b52ffd|425a68|504b0304|04224d18).*";

  private static final String GZIP_MAGIC = "1f8b.*";
  private static final String XZ_MAGIC = "fd377a58";
  private static final int MAGIC_LENGTH = 4;

  final Path path;
  final String name;
  private final LongConsumer progress;
  private @Nullable InputStream in;
  private boolean xz;
  private boolean closed;

  /// Creates a file. The path `-` is standard input.
  public LogFile(Path path) {
    this(path, _ -> {});
  }

  /// Creates a file that tells `progress` the size of each read.
  LogFile(Path path, LongConsumer progress) {
    this.path = path;
    this.name = isStandardInput() ? "standard input" : path.toString();
    this.progress = progress;
    if (!isStandardInput() && !Files.isReadable(path)) {
      throw new UserError(name + (Files.exists(path) ? ": permission denied" : ": no such file"));
    }
  }

  private boolean isStandardInput() {
    return path.toString().equals("-");
  }

  /// Returns the uncompressed content in UTF-8.
  public InputStream content() throws IOException {
    if (in == null) {
      var raw =
          new BufferedInputStream(
              new FilterInputStream(isStandardInput() ? System.in : new FileInputStream(name)) {
                @Override
                public int read(byte[] bytes, int from, int maxLength) throws IOException {
                  int length = super.read(bytes, from, maxLength);
                  progress.accept(Math.max(length, 0));
                  return length;
                }
              });
      in = raw;
      raw.mark(MAGIC_LENGTH);
      var head = raw.readNBytes(MAGIC_LENGTH);
      var magic = HexFormat.of().formatHex(head);
      raw.reset();
      if (magic.matches(UNREADABLE_MAGIC)) {
        throw new UserError(name + " is not text, gzip or xz; unpack it first");
      } else if (magic.matches(GZIP_MAGIC)) {
        in = new GZIPInputStream(raw, 1 << 13);
      } else if (magic.matches(XZ_MAGIC)) {
        in = new XZInputStream(raw);
        xz = true;
      } else {
        var _ = TextFiles.requireText(name, TextFiles.decode(head));
      }
      in = TextFiles.inUtf8(in);
    }
    return in;
  }

  /// Returns the first lines without consuming them, as far as they can be read.
  public String start() {
    var start = new byte[4096];
    int length = 0;
    try {
      for (int read; (read = content().read(start, length, start.length - length)) > 0; ) {
        length += read;
      }
    } catch (IOException _) {
      // The reader reports the damage when it gets there.
    }
    if (in != null) {
      in = new SequenceInputStream(new ByteArrayInputStream(start, 0, length), in);
    }
    return new String(start, 0, length, UTF_8);
  }

  /// Reads a block. It is small for xz, which loses the whole block if the file ends within it.
  int read(byte[] buffer, int from) throws IOException {
    return closed ? -1 : content().read(buffer, from, xz ? 4096 : buffer.length - from);
  }

  @Override
  public void close() {
    closed = true;
    try (var _ = in) {
      in = null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
