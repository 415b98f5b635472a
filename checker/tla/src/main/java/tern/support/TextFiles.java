package tern.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/// Reads text files in UTF-8, or in UTF-16 if they begin with its byte order mark, as files from
/// PowerShell do. A failure is a [UserError] that names the file and the reason.
// A user's project, or Spark, may bring a Commons IO that has these constructors but no builders.
@SuppressWarnings("deprecation")
public final class TextFiles {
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
    try {
      var text = unmarked(in);
      return new InputStreamReader(text, Encoding.of(text).charset());
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  /// Returns a stream's text in UTF-8, without its byte order mark. A stream that is in UTF-8
  /// already is not decoded, and so keeps any malformed bytes.
  public static InputStream inUtf8(InputStream in) throws IOException {
    var text = unmarked(in);
    var charset = Encoding.of(text).charset();
    return charset.equals(UTF_8)
        ? text
        : new ReaderInputStream(new InputStreamReader(text, charset), UTF_8);
  }

  /// Returns the encoding that the byte order mark indicates, or UTF-8 if there is no mark.
  public static Charset charset(byte[] bytes) {
    return Encoding.of(bytes).charset();
  }

  /// Decodes bytes in their [#charset]. Drops the mark and replaces malformed input.
  public static String decode(byte[] bytes) {
    var encoding = Encoding.of(bytes);
    return new String(bytes, encoding.start(), bytes.length - encoding.start(), encoding.charset());
  }

  /// Decodes the contents of `file` as [#decode(byte[])] does, but refuses malformed input.
  public static String decode(String file, byte[] bytes) {
    var encoding = Encoding.of(bytes);
    var text = ByteBuffer.wrap(bytes).position(encoding.start());
    try {
      return requireText(file, encoding.charset().newDecoder().decode(text).toString());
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

  /// Returns the text of `file`, or its beginning. Refuses wide characters that were read as narrow
  /// ones, which would confuse any parser.
  public static String requireText(String file, String text) {
    if (text.length() > 1 && (text.charAt(0) == 0) != (text.charAt(1) == 0)) {
      throw new UserError(
          file + ":1: a null character suggests another encoding: save the file as UTF-8");
    }
    return text;
  }

  private static BOMInputStream unmarked(InputStream in) throws IOException {
    return new BOMInputStream(
        in, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
  }

  /// The encoding of a file.
  ///
  /// @param start the index of the first byte after the byte order mark
  private record Encoding(Charset charset, int start) {
    static Encoding of(BOMInputStream in) throws IOException {
      var mark = in.getBOM();
      return mark == null
          ? new Encoding(UTF_8, 0)
          : new Encoding(Charset.forName(mark.getCharsetName()), mark.length());
    }

    static Encoding of(byte[] bytes) {
      try {
        return of(unmarked(new ByteArrayInputStream(bytes)));
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
    }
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
      case NoSuchFileException _ -> "it does not exist";
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException f when f.getReason() != null -> f.getReason();
      default -> String.valueOf(e.getMessage());
    };
  }
}
