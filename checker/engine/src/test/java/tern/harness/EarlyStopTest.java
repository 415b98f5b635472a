package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;
import tern.engine.explore.Stop;

class EarlyStopTest {
  /// Returns a check of an endless binary tree, whose states are found in the order 1, 2, 3.
  private static Check<Integer, Object> tree() {
    return Check.of(
        new Machine<>(1, n -> List.of(new Step<>("Left", 2 * n), new Step<>("Right", 2 * n + 1))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void untilFirstStopsAtTheSameStateWithAnyNumberOfThreads(int threads) {
    var result =
        tree()
            .always("Late", n -> n != 3001)
            .always("Early", n -> n != 3000)
            .threads(threads)
            .untilFirst()
            .run();

    assertEquals(3000, result.graph().expanded());
    assertEquals(Optional.of(Stop.VIOLATION), result.graph().stopped());
    assertEquals(List.of("Early"), result.violations().stream().map(Violation::property).toList());
    assertEquals(List.of("Late"), result.undecided());
  }

  @Test
  void untilFirstStopsAtAnExceptionButNotAtAnUnreachedGoal() {
    var result =
        tree()
            .sometimes("Never", n -> n == 0)
            .always("Odd", n -> 1 / (n - 9) < 2)
            .untilFirst()
            .run();

    assertEquals(9, result.graph().expanded());
    assertEquals("Odd throws ArithmeticException", result.violations().getFirst().property());
  }

  @Test
  void requireHoldsStopsSoonAfterAViolationAndNamesTheUndecidedProperties() {
    var check = tree().always("Early", n -> n != 5).always("Late", n -> n != 100_001);

    var message =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getMessage());

    assertTrue(message.contains("200,001 states"), message);
    assertTrue(message.contains("1 violated; not decided: Late"), message);
  }

  @Test
  void requireHoldsStopsOnceEveryPropertyIsViolated() {
    var check = tree().always("Early", n -> n != 5).always("Late", n -> n != 99);

    var message =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getMessage());

    assertTrue(message.contains("199 states, 198 steps, depth 7, incomplete: 2 violated"), message);
  }

  @Test
  void requireHoldsFinishesASmallSearchInWhichAPropertyHolds() {
    var check =
        tree()
            .bound(n -> n < 100)
            .always("Early", n -> n != 5)
            .always("Late", n -> n != 99)
            .always("Positive", n -> n > 0);

    var message =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getMessage());

    assertTrue(message.contains("2 violated"), message);
    assertFalse(message.contains("incomplete"), message);
  }

  @Test
  @Tag("exhaustive")
  void runGoesOnAfterAViolation() {
    var result = tree().always("Early", n -> n != 5).maxStates(300_000).run();

    assertEquals(Optional.of(Stop.STATES), result.graph().stopped());
  }

  @Test
  void maxDepthChecksExactlyTheStatesUpToThatDepth() {
    var found = tree().always("Last", n -> n != 15).always("Next", n -> n != 16).maxDepth(4).run();
    var missed = tree().always("Next", n -> n != 16).maxDepth(4);

    assertEquals(4, found.graph().depth());
    assertEquals(List.of("Next"), found.undecided());
    var message =
        String.valueOf(assertThrows(UnboundedException.class, missed::requireHolds).getMessage());
    assertTrue(message.startsWith("the search found no violation up to depth 4"), message);
  }

  @Test
  void aSearchThatEndsAtItsMaximumDepthIsComplete() {
    var line = new Machine<>(1, n -> n < 3 ? Machine.go(n + 1) : List.of());

    assertTrue(Check.of(line).always("Small", n -> n <= 3).maxDepth(3).run().holds());
  }
}
