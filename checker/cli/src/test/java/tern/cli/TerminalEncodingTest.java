package tern.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

final class TerminalEncodingTest {
  /// Writes a text byte by byte, which splits its characters, and returns what the terminal shows.
  private static String shown(String text, Charset terminal) {
    var bytes = new ByteArrayOutputStream();
    var out = TerminalEncoding.readable(new PrintStream(bytes, true, terminal));
    for (byte it : text.getBytes(UTF_8)) {
      out.write(it);
    }
    out.flush();
    return bytes.toString(terminal);
  }

  @Test
  void replacesOnlyTheCharactersThatTheTerminalLacks() {
    var text = "✗ café │ 1 → 2 𝄞";
    assertEquals(text, shown(text, UTF_8));
    assertEquals("X café | 1 -> 2 <U+1D11E>", shown(text, ISO_8859_1));
    assertEquals("X café │ 1 -> 2 <U+1D11E>", shown(text, Charset.forName("IBM437")));
  }

  @Test
  void everySymbolOfADiagramHasASubstitute() {
    var diagram = MainTest.tern("findings", "unknown-cancel", "--verbose").out();
    var ascii = shown(diagram, US_ASCII);
    assertFalse(ascii.contains("<U+"), ascii);
  }
}
