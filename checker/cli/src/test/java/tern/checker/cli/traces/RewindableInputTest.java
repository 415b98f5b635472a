package tern.checker.cli.traces;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RewindableInputTest {
  @Test
  void theBytesComeAgainAfterAReaderHasClosedTheStream() throws IOException {
    var bytes = new byte[100_000];
    new Random(1).nextBytes(bytes);
    var in = new RewindableInput(new ByteArrayInputStream(bytes));
    in.skipNBytes(60_000);
    in.close();
    assertTrue(in.rewind());
    assertArrayEquals(bytes, in.readAllBytes());
  }
}
