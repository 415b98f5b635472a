package tern.checker.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // replaces standard error
final class UntilHintTest {
  private static String printedBy(UntilHint hint) {
    var original = System.err;
    var bytes = new ByteArrayOutputStream();
    System.setErr(new PrintStream(bytes, /* autoFlush= */ true, UTF_8));
    try {
      hint.printIfDue();
    } finally {
      System.setErr(original);
    }
    return bytes.toString(UTF_8);
  }

  @Test
  void theHintIsPrintedOnceUnlessTheOptionWasGiven() throws InterruptedException {
    var given = new UntilHint(/* untilFirst= */ true);
    var omitted = new UntilHint(/* untilFirst= */ false);
    given.violationFound();
    omitted.violationFound();
    Thread.sleep(1_100);

    assertEquals("", printedBy(given));
    assertTrue(printedBy(omitted).contains("--until first"));
    assertEquals("", printedBy(omitted));
  }
}
