package tern.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UntilHintTest {
  private final List<String> printed = new ArrayList<>();
  private Instant now = Instant.EPOCH;

  private void printAfter(int millis, UntilHint hint) {
    now = now.plusMillis(millis);
    hint.printIfDue();
  }

  @Test
  void theHintIsPrintedOnceASecondAfterTheFirstViolation() {
    var hint = new UntilHint(/* untilFirst= */ false, () -> now, printed::add);
    printAfter(5_000, hint);
    hint.violationFound();
    printAfter(999, hint);
    assertEquals(List.of(), printed);

    hint.violationFound();
    printAfter(1, hint);
    assertTrue(printed.getFirst().contains("--until first"));
    printAfter(5_000, hint);
    assertEquals(1, printed.size());
  }

  @Test
  void theHintIsNotPrintedIfTheOptionWasGiven() {
    var hint = new UntilHint(/* untilFirst= */ true, () -> now, printed::add);
    hint.violationFound();
    printAfter(5_000, hint);
    assertEquals(List.of(), printed);
  }
}
