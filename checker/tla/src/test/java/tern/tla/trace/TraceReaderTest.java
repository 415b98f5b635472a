package tern.tla.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

/// Tests the limits of a trace that is read whole.
final class TraceReaderTest {
  private static final String STEP = "{\"action\":\"A\"}\n";

  private static String read(String text) {
    return TraceReader.text("t", new ByteArrayInputStream(text.getBytes(UTF_8)), 8 << 20);
  }

  @Test
  void anEndingOfAnyLengthIsReadBackOnOneLine() {
    var message = "x".repeat(5000);
    var head = HeadJson.read("t", "{}").withEnding("✗ two\nlines " + message);
    assertEquals(
        "two\\u000alines " + message, HeadJson.read("t", HeadJson.write(head).toString()).ending());
  }

  @Test
  void theHeapLimitsTheStepsAndTheSize() {
    assertEquals(STEP.repeat(1024), read(STEP.repeat(1024)));
    for (var text : new String[] {STEP.repeat(1025), " ".repeat((1 << 20) + 1)}) {
      assertEquals(
          "t is too large to read whole: a heap of 8 MiB holds at most 1 MiB and 1,024 steps; enlarge it with TERN_OPTS=-Xmx..., or use tern validate, which streams the NDJSON of Ceph's models",
          assertThrows(TraceFormatException.class, () -> read(text)).getMessage());
    }
  }
}
