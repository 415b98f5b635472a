package tern.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void aStreamOrAnArrayGivesTheSameTextAsAFile() throws IOException {
    for (var charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      var bytes = ("\uFEFF" + TEXT).getBytes(charset);
      var text = new StringWriter();
      TextFiles.reader("x", new ByteArrayInputStream(bytes)).transferTo(text);
      assertEquals(TEXT, text.toString());
      assertEquals(TEXT, TextFiles.decode(bytes));
      assertArrayEquals(
          TEXT.getBytes(UTF_8), TextFiles.inUtf8(new ByteArrayInputStream(bytes)).readAllBytes());
    }
  }

  @Test
  void aTolerantReaderReplacesAStrayByte() {
    assertEquals("f\uFFFDr", TextFiles.decode("für".getBytes(ISO_8859_1)));
  }

  @Test
  void aByteOfACodePageIsReportedWithItsLine() {
    assertEquals(
        "x:2: the byte FC is not UTF-8: save the file as UTF-8",
        refusal("one\nfür\n".getBytes(ISO_8859_1)));
  }

  @Test
  void utf16WithoutAMarkAndUtf32AreReportedAsAnotherEncoding() {
    var message = "x:1: a null character suggests another encoding: save the file as UTF-8";
    assertEquals(message, refusal("one".getBytes(UTF_16LE)));
    assertEquals(message, refusal("one".getBytes(UTF_16BE)));
    assertEquals(message, refusal("\uFEFFone".getBytes(Charset.forName("UTF-32LE"))));
  }

  @Test
  void aBinaryFileIsReportedAsSuch() {
    assertEquals("x is not a text file in UTF-8", refusal(new byte[] {1, 0, (byte) 0xc0, 2}));
  }
}
