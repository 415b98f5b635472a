package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;
import static tern.harness.Property.sometimes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;
import tern.engine.report.Pipe;
import tern.testing.TestSeed;

@Tag("seeded")
class FuzzTest {
  @TempDir private Path directory = Path.of("");

  private static Fuzz<String, String> pipe(int receivers) {
    return Fuzz.of(new Pipe(receivers))
        .check(always("Short", noted -> noted.length() < 3))
        .seed(1)
        .events(2_000);
  }

  @Test
  @Tag("exhaustive")
  void aSystemTooLargeForTheExplorerGivesAShrunkScheduleThatReplays() {
    var result = pipe(40).run();
    var found = result.violations().firstEntry().getValue();
    assertEquals(6, found.steps().size());
    assertEquals(List.of("Short"), pipe(40).replay(found.steps()).violated());
    var message = assertThrows(AssertionError.class, result::requireHolds).toString();
    assertTrue(
        message.contains("Again: .replay(\"Send\", ") && message.contains("random seed 1"),
        message);
    assertEquals(
        "step 1: Note(0) is not enabled; enabled: [Send]. That is normal after a fix: as a regression test, keep the search that found the bug. Otherwise, spell the step as in this list",
        assertThrows(IllegalArgumentException.class, () -> pipe(1).replay("Note(0)")).getMessage());
  }

  @Test
  void aGoalIsNoViolationWhetherOrNotItIsReached() {
    var result =
        Fuzz.of(new Pipe(1))
            .seed(TestSeed.VALUE)
            .check(sometimes("All", "123"::equals), sometimes("Never", "4"::equals))
            .events(100)
            .run();
    assertEquals(List.of("Never"), result.unreached());
    assertEquals(Verdict.NOT_DECIDED, result.verdict());
  }

  /// A state machine that starts at -1 or 1, counts down and divides by its state, so it throws at
  /// 0.
  private record Divider() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return -1;
    }

    @Override
    public List<Integer> initialStates() {
      return List.of(-1, 1);
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      return 1 / n < 0 ? List.of() : List.of(new Step<>("Down", n - 1));
    }
  }

  @Test
  void anExceptionIsAViolationFromAnyInitialState() {
    var found = Fuzz.of(new Divider()).seed(1).events(100).run().violations().firstEntry();
    assertEquals("throws ArithmeticException", found.getKey());
    assertEquals(List.of(1, 0), found.getValue().states());
    assertTrue(found.toString().contains("FuzzTest.java:"), found.toString());
  }

  /// A safe that opens after twelve correct keys in a row. A wrong key ends the walk.
  private static final class Safe implements Simulation {
    private int right;

    @Override
    public List<String> enabled() {
      return right < 0 ? List.of() : List.of("0", "1", "2", "3");
    }

    @Override
    public void take(String key) {
      right = Integer.parseInt(key) == right % 4 ? right + 1 : -1;
    }

    @Override
    public String outline() {
      return String.valueOf(right);
    }
  }

  private static Fuzz<Safe, String> safe() {
    return Fuzz.of(Safe::new)
        .check(always("Shut", safe -> safe.right < 12))
        .seed(1)
        .events(50_000)
        .untilFirst();
  }

  @Test
  void guidanceWorksWithoutCopyingStates() {
    assertEquals(12, safe().run().violations().firstEntry().getValue().steps().size());
    assertTrue(safe().strategy(Strategy.UNIFORM).run().holds());
  }

  @Test
  void shortRunsContinueFromTheCorpusOfEarlierRuns() {
    assertTrue(
        LongStream.range(0, 200).allMatch(seed -> safe().seed(seed).events(200).run().holds()));
    assertFalse(
        LongStream.range(0, 200)
            .allMatch(seed -> safe().seed(seed).events(200).corpus(directory).run().holds()));
  }

  @Test
  void corporaMergeByCopying() throws IOException {
    var one = directory.resolve("one");
    var other = directory.resolve("other");
    assertFalse(pipe(2).corpus(one).run().holds());
    assertTrue(pipe(2).corpus(other).events(1).run().holds());
    try (var files = Files.list(one)) {
      for (var file : files.toList()) {
        Files.writeString(
            other.resolve(one.relativize(file)),
            "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
      }
    }
    assertFalse(pipe(2).corpus(other).events(1).run().holds());
  }
}
