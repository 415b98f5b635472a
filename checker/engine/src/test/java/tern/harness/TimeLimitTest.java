package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.engine.HangException;
import tern.checker.engine.Step;

/// A time limit holds wherever a user's code blocks, and loses no violation.
@Isolated("sets a system property")
class TimeLimitTest {
  private static final Duration LIMIT = Duration.ofMillis(100);

  private final Semaphore gate = new Semaphore(0);

  /// Counts to 50, and passes each number to `listing` before it lists that number's step.
  private record Counter(IntConsumer listing) implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      listing.accept(n);
      return n < 50 ? List.of(new Step<>("To" + (n + 1), n + 1)) : List.of();
    }
  }

  @BeforeEach
  void bePrompt() {
    System.setProperty("tern.patience", "200");
  }

  @AfterEach
  void release() {
    System.clearProperty("tern.patience");
    gate.release(1_000_000);
  }

  private boolean blocksIf(boolean condition) {
    if (condition) {
      gate.acquireUninterruptibly();
    }
    return true;
  }

  private Counter blockingAt(int last) {
    return new Counter(n -> blocksIf(n == last));
  }

  private static void assertHangs(String place, Executable run) {
    assertNames(place, String.valueOf(assertThrows(HangException.class, run).getMessage()));
  }

  private static void assertNames(String place, String message) {
    assertTrue(message.contains(place + "; stack: "), message);
    assertTrue(message.contains("TimeLimitTest.blocksIf("), message);
  }

  @Test
  void theFuzzerNamesTheWayToAStepThatBlocks() {
    assertHangs("steps so far: To1, To2", Fuzz.of(blockingAt(2)).threads(2).time(LIMIT)::run);
  }

  @Test
  void theFuzzerGivesUpOnAPropertyThatBlocksAtOnce() {
    var fuzz = Fuzz.of(blockingAt(-1)).always("Stuck", n -> blocksIf(true)).time(LIMIT);
    assertHangs("steps so far: none", fuzz::run);
  }

  @Test
  void theFuzzerGivesUpOnSimulatedCode() {
    var fuzz = Fuzz.simulate(sim -> sim.node("a").step("Block", () -> blocksIf(true)));
    assertHangs("steps so far: Block(a)", fuzz.time(LIMIT)::run);
  }

  @Test
  void theFuzzerKeepsTheViolationsBeforeAHang() {
    var result = Fuzz.of(blockingAt(30)).always("Small", n -> n < 2).time(LIMIT).run();
    assertEquals(Set.of("Small"), result.violations().keySet());
    assertNames("To30", result.warnings().getFirst());
  }

  @Test
  void aCheckNamesTheWayToAStepThatBlocks() {
    assertHangs("steps so far: To1, To2", Check.of(blockingAt(2)).maxTime(LIMIT)::run);
  }

  @Test
  void aCheckGivesUpOnABoundThatBlocksAtOnce() {
    var check = Check.of(blockingAt(-1)).bound(n -> blocksIf(true)).maxTime(LIMIT);
    assertHangs("steps so far: none", check::run);
  }

  @Test
  void aCheckKeepsTheViolationsInTheChunkOfAHang() {
    var fan =
        new StateMachine<Integer, String>() {
          @Override
          public Integer initial() {
            return 0;
          }

          @Override
          public List<Step<Integer, String>> steps(Integer n) {
            return IntStream.range(1, n == 0 ? 40 : 1).mapToObj(i -> new Step<>("To" + i, i)).toList();
          }
        };
    var result =
        Check.of(fan)
            .always("Small", n -> n < 2)
            .always("Stuck", n -> blocksIf(n % 30 == 3))
            .threads(2)
            .maxTime(LIMIT)
            .run();
    assertEquals("Small", result.violations().getFirst().property());
    assertEquals(List.of("Stuck"), result.undecided());
    assertNames("steps so far: To3", result.warnings().getFirst());
  }

  @Test
  void aCheckGivesUpOnALivenessPropertyThatBlocks() {
    var check = Check.of(blockingAt(-1)).leadsTo("Stuck", n -> blocksIf(n == 1), n -> n == 50);
    assertHangs("steps so far: To1", check.maxTime(LIMIT)::run);
  }

  @Test
  void aSlowCallIsNoHang() {
    System.clearProperty("tern.patience");
    var slow = new Counter(n -> LockSupport.parkNanos(n == 30 ? 60_000_000 : 0));
    assertThrows(UnboundedException.class, Check.of(slow).maxTime(Duration.ofMillis(20))::run);
  }

  @Test
  void theLimitEndsTheShrinking() {
    var fuzz =
        Fuzz.simulate(
            sim -> {
              int[] count = {0};
              LockSupport.parkNanos(5_000_000);
              sim.node("a").step("Count", () -> count[0]++);
              return count;
            });
    var result = fuzz.always("Small", it -> it[0] < 10).time(LIMIT).run();
    // The whole reduction would begin thousands of simulations.
    assertEquals(Set.of("Small"), result.violations().keySet());
  }
}
