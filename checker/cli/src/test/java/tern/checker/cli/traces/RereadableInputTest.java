package tern.checker.cli.traces;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.tla.support.TextFiles;

class RereadableInputTest {
  private final byte[] bytes = new byte[100_000];
  private final RereadableInput pipe =
      new RereadableInput(new ByteArrayInputStream(bytes), /* file= */ null);

  private static byte[] all(InputStream in) {
    return TextFiles.readAtMost("pipe", in, Integer.MAX_VALUE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 50_000, 100_000})
  void aPipeIsReadAgainWhereverTheFirstReadingHasEnded(int count) throws IOException {
    new Random(1).nextBytes(bytes);
    pipe.skipNBytes(count);
    pipe.close();
    assertArrayEquals(bytes, pipe.readAgain(RereadableInputTest::all).orElseThrow());
  }

  @Test
  void aPipeWithoutItsCopyIsReadOnlyOnce() {
    pipe.dropCopy();
    assertArrayEquals(bytes, all(pipe));
    assertTrue(pipe.readAgain(RereadableInputTest::all).isEmpty());
  }
}
