package tern.tla.referee;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// Lets the evaluator and TLC disagree, by changing TLC's constants after the translation.
@Tag("exhaustive")
final class RefereedSpecTest {
  private static final String MODULE =
      """
      ---- MODULE Count ----
      EXTENDS Integers
      CONSTANTS Rare, Limit
      VARIABLE n
      Init == n = 0
      Add == n' = n + 1
      Reset == n = 321 /\\ n' = Rare
      Next == Add \\/ Reset
      Safe == n < Limit
      ====
      """;

  private static Value state(int n) {
    return Value.record(Map.of("n", Value.of(n)));
  }

  private static void assertDisagrees(String expected, Executable question) {
    var text = assertThrows(Disagreement.class, question).doubt().text();
    assertTrue(text.contains(expected), text);
  }

  @Test
  void tlcRecomputesEveryActionAndEveryViolation(@TempDir Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Count.tla"), MODULE);
    var config = "INIT Init NEXT Next INVARIANT Safe CONSTANTS Rare = 0 Limit = 5000";
    try (var spec = SpecEvaluator.of(new TlcSpec(module, config), TlcJar.bundled())) {
      var evaluator = RefereedSpec.of(spec, List.of(), /* sampleSize= */ 10).orElseThrow();
      assertTrue(IntStream.range(0, 5_000).allMatch(it -> evaluator.facts(state(it)).isPresent()));
      assertTrue(evaluator.facts(state(5_000)).isEmpty());
      assertEquals(10, evaluator.review());

      spec.service().setConstants(Map.of("Rare", Value.of(1), "Limit", Value.of(9_000)));
      assertDisagrees("on Reset in the state [n |-> 321]", evaluator::review);
      assertDisagrees("on Safe in the state [n |-> 5000]", () -> evaluator.facts(state(5_000)));
    }
  }
}
