package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
final class CephBindingTest {
  @TempDir private Path directory = Path.of("");

  private static void assertPrints(String expected, String... words) {
    var outcome = MainTest.tern(words);
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains(expected), outcome.out());
  }

  /// A model file may enable repairs itself, so its label must name them and not just `seed`.
  @Test
  void aModelIsLabelledWithTheRepairsOfItsFile() {
    try (var home = new TemporaryHome(directory)) {
      home.replace("spec/models/tiny.cfg", "Repairs = {}", "Repairs = {\"MatchCancel\"}");
      var way = home.file("way.ndjson").toString();
      assertPrints(
          "Model tiny, variant seed with MatchCancel: One export.",
          "find",
          "tiny",
          "r0 exporting /a",
          "--verbose",
          "--trace",
          way);
      assertPrints("tiny (seed+MatchCancel), 1 step", "replay", way);
      assertPrints("tiny seed+MatchCancel:", "explore", "tiny");
      assertPrints(
          "\"protocol\":\"seed+MatchCancel\"", "find", "tiny", "r0 exporting /a", "--json");
      assertPrints("tiny sound:", "explore", "tiny", "--protocol", "sound");
    }
  }
}
