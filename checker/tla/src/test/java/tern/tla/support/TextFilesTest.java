package tern.tla.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.tla.UserError;

final class TextFilesTest {
  private static final String TEXT = "one\n/\\ größer ∧ \uD83D\uDC1F\n";

  @TempDir private Path directory = Path.of("");

  private String read(byte[] bytes) throws IOException {
    return TextFiles.read(Files.write(directory.resolve("x"), bytes));
  }

  private String refusal(byte[] bytes) {
    var error = assertThrows(UserError.class, () -> read(bytes));
    return String.valueOf(error.getMessage()).replace(directory + "/", "");
  }

  /// Covers the encodings that editors and PowerShell's `>` produce.
  @Test
  void everyEncodingWithAByteOrderMarkGivesTheSameText() throws IOException {
    assertEquals(TEXT, read(TEXT.getBytes(UTF_8)));
    assertEquals(TEXT, read(("\uFEFF" + TEXT).getBytes(UTF_8)));
    assertEquals(TEXT, read(("\uFEFF" + TEXT).getBytes(UTF_16LE)));
    assertEquals(TEXT, read(TEXT.getBytes(UTF_16)));
    assertEquals("", read(new byte[0]));
  }

  @Test
  void aByteOfACodePageIsReportedWithItsLine() {
    assertEquals(
        "x:2: the byte FC is not UTF-8: save the file as UTF-8",
        refusal("one\nfür\n".getBytes(ISO_8859_1)));
  }

  @Test
  void aBinaryFileIsReportedAsSuch() {
    assertEquals("x is not a text file in UTF-8", refusal(new byte[] {1, 0, (byte) 0xc0, 2}));
  }
}
