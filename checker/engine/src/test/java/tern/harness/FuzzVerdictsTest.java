package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;

/// A fuzzing run passes only what it has checked, and says when it could not fail.
class FuzzVerdictsTest {
  private record Counter(int last) implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      return n < last ? List.of(new Step<>("Next", n + 1)) : List.of();
    }
  }

  private static Fuzz<Integer, String> counter(int last) {
    return Fuzz.of(new Counter(last)).seed(1).steps(20).events(500);
  }

  @Test
  void walksThatAllEndAtTheirLimitGiveAWarning() {
    var result = counter(21).always("Small", n -> n <= 20).requireHolds();
    var warning = "every walk ended at the limit on its steps (20), so no later state was checked";
    assertEquals(List.of(warning), result.warnings());
    assertTrue(result.toString().startsWith("Warning: " + warning + ".\n"), result::toString);
    assertEquals(List.of(), counter(20).always("Small", n -> n <= 20).run().warnings());
  }

  @Test
  void aRunWithoutAPropertyGivesAWarning() {
    assertEquals(
        List.of("the fuzzer has no property to check, so it finds only exceptions and failures"),
        counter(5).run().warnings());
  }
}
