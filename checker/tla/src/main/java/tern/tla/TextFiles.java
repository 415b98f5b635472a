package tern.tla;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.IntStream;

/// Reads text files in UTF-8, or in UTF-16 if they begin with its byte order mark, as files from
/// PowerShell do. A failure is a [UserError] that names the file and the reason.
public final class TextFiles {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private TextFiles() {}

  /// Returns the contents of a file, without a leading byte order mark.
  public static String read(Path file) {
    try {
      FilesInUse.reading(file);
      return decode(file, Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      throw new UserError("no such file: " + file, e);
    } catch (IOException e) {
      throw new UserError(
          Files.isDirectory(file)
              ? file + " is a directory"
              : "cannot read " + file + ": " + reason(e),
          e);
    } catch (OutOfMemoryError e) {
      throw new UserError(file + " is too large", e);
    }
  }

  /// Decodes bytes in the encoding that their byte order mark indicates, or else in UTF-8. Drops
  /// the mark and replaces malformed input.
  public static String decode(byte[] bytes) {
    return unmarked(new String(bytes, charset(bytes)));
  }

  private static String unmarked(String text) {
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
  }

  private static String decode(Path file, byte[] bytes) {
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
          "%s:%d: the byte %02X is not UTF-8: save the file as UTF-8"
              .formatted(file, line, bytes[bad]),
          e);
    }
  }

  /// Returns the encoding that the byte order mark indicates, or UTF-8 if there is no mark.
  private static Charset charset(byte[] bytes) {
    int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
    return mark == 0xfffe ? UTF_16LE : mark == 0xfeff ? UTF_16BE : UTF_8;
  }

  /// Returns the contents of a file, or an empty string if it cannot be read. Decodes the file as
  /// UTF-8, and replaces any malformed bytes.
  public static String peek(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException _) {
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
