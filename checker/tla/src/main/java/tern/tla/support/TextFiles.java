package tern.tla.support;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;
import tern.tla.UserError;

/// Reads text files in UTF-8, or in UTF-16 if they begin with its byte order mark, as files from
/// PowerShell do. A failure is a [UserError] that names the file and the reason.
public final class TextFiles {
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  private static final byte[] UTF_8_MARK = String.valueOf(BYTE_ORDER_MARK).getBytes(UTF_8);

  private TextFiles() {}

  /// Returns the contents of a file, without a leading byte order mark.
  public static String read(Path file) {
    try {
      FilesInUse.reading(file);
      return decode(file.toString(), Files.readAllBytes(file));
    } catch (IOException e) {
      throw unreadable(file, e);
    } catch (OutOfMemoryError e) {
      throw new UserError(file + " is too large", e);
    }
  }

  /// Opens a file, which may be a pipe, and returns what `reader` makes of its bytes.
  public static <T> T read(Path file, Function<InputStream, T> reader) {
    FilesInUse.reading(file);
    if (Files.isDirectory(file)) {
      throw new UserError(file + " is a directory");
    }
    try (var in = Files.newInputStream(file)) {
      return reader.apply(in);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private static UserError unreadable(Path file, IOException e) {
    if (e instanceof NoSuchFileException) {
      return new UserError("no such file: " + file, e);
    }
    return Files.isDirectory(file)
        ? new UserError(file + " is a directory", e)
        : unreadable(file.toString(), e);
  }

  /// Returns the error for a file whose reading has failed.
  public static UserError unreadable(String file, IOException e) {
    return new UserError("cannot read " + file + ": " + reason(e), e);
  }

  /// Returns the next bytes of the stream of `file`, but no more than `most`.
  public static byte[] readAtMost(String file, InputStream in, int most) {
    try {
      return in.readNBytes(most);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /// Returns a reader that decodes the stream of `file` as [#decode(byte[])] does.
  public static Reader reader(String file, InputStream in) {
    var start = readAtMost(file, in, UTF_8_MARK.length);
    var charset = charset(start);
    int mark = markLength(start);
    var rest = new PushbackInputStream(in, UTF_8_MARK.length);
    try {
      rest.unread(start, mark, start.length - mark);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
    return new InputStreamReader(rest, charset);
  }

  /// Decodes bytes in the encoding that their byte order mark indicates, or else in UTF-8. Drops
  /// the mark and replaces malformed input.
  public static String decode(byte[] bytes) {
    return unmarked(new String(bytes, charset(bytes)));
  }

  private static String unmarked(String text) {
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
  }

  /// Decodes the contents of `file` as [#decode(byte[])] does, but refuses malformed input.
  public static String decode(String file, byte[] bytes) {
    var text = ByteBuffer.wrap(bytes);
    try {
      return unmarked(charset(bytes).newDecoder().decode(text).toString());
    } catch (CharacterCodingException e) {
      int bad = text.position();
      if (IntStream.range(0, bytes.length).anyMatch(i -> bytes[i] == 0)) {
        throw new UserError(file + " is not a text file in UTF-8", e);
      }
      long line = 1 + IntStream.range(0, bad).filter(i -> bytes[i] == '\n').count();
      throw new UserError(
          "%s:%s: the byte %02X is not UTF-8: save the file as UTF-8"
              .formatted(file, line, bytes[bad]),
          e);
    }
  }

  /// Returns the encoding that the byte order mark indicates, or UTF-8 if there is no mark.
  private static Charset charset(byte[] bytes) {
    int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
    return switch (mark) {
      case 0xfffe -> UTF_16LE;
      case 0xfeff -> UTF_16BE;
      default -> UTF_8;
    };
  }

  /// Returns the length of the byte order mark in the first three bytes of a file; 0 for none.
  private static int markLength(byte[] start) {
    if (Arrays.equals(start, UTF_8_MARK)) {
      return UTF_8_MARK.length;
    }
    return charset(start).equals(UTF_8) ? 0 : Character.BYTES;
  }

  /// Returns the contents of a file, or an empty string if it cannot be read. Decodes the file as
  /// UTF-8, and replaces any malformed bytes.
  public static String peek(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException ignored) {
      return "";
    }
  }

  /// Returns the reason for an I/O error, for use in a message that already names the file.
  public static String reason(IOException e) {
    return switch (e) {
      case NoSuchFileException unused -> "it does not exist";
      case AccessDeniedException unused -> "permission denied";
      case FileSystemException f when f.getReason() != null -> f.getReason();
      default -> String.valueOf(e.getMessage());
    };
  }
}
