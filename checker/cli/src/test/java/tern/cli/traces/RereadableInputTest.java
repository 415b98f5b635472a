package tern.cli.traces;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static tern.cli.traces.RereadableInput.MEMORY_BYTES;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RereadableInputTest {
  private final byte[] bytes = new byte[2 * MEMORY_BYTES];
  private final RereadableInput pipe =
      new RereadableInput(new ByteArrayInputStream(bytes), /* second= */ null);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, MEMORY_BYTES, MEMORY_BYTES + 50_000, 2 * MEMORY_BYTES})
  void aPipeIsReadAgainWhereverTheFirstReadingHasEnded(int count) throws IOException {
    new Random(1).nextBytes(bytes);
    pipe.skipNBytes(count);
    pipe.close();
    assertArrayEquals(bytes, pipe.again().readAllBytes());
    pipe.dropCopy();
  }
}
