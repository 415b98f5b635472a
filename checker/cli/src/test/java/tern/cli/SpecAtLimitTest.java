package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// Tests the advice of `explore` if a limit stops the search of a spec.
@Tag("exhaustive")
final class SpecAtLimitTest {
  private static final String SPEC =
      """
      ---- MODULE Seats ----
      EXTENDS Naturals, TLC
      CONSTANT Guests
      VARIABLES stage, day
      Init == stage = [g \\in Guests |-> 0] /\\ day = 0
      Advance == \\E g \\in Guests : stage' = [stage EXCEPT ![g] = (@ + 1) % 3] /\\ UNCHANGED day
      Sleep == day' = day + 1 /\\ UNCHANGED stage
      Endless == Advance \\/ Sleep
      Alike == Permutations(Guests)
      Early == []<>(day = 0)
      ====
      """;

  @TempDir Path directory;

  private MainTest.Outcome explore(String entries, String options) throws IOException {
    Files.writeString(directory.resolve("Seats.tla"), SPEC);
    Files.writeString(
        directory.resolve("Seats.cfg"), "INIT Init CONSTANT Guests = {a, b, c, d, e} " + entries);
    return MainTest.tern(2, "explore TMP/Seats.tla --max-states 99" + options, directory);
  }

  @Test
  void aSymmetryThatWasLeftOutIsNamed() throws IOException {
    var error = explore("NEXT Advance SYMMETRY Alike", "").err();
    assertTrue(error.contains("Add --symmetry") && error.contains("SYMMETRY Alike"), error);
    assertFalse(error.contains("liveness"), error);
  }

  @Test
  void theAdviceNamesAPropertyThatSymmetryLeavesUnchecked() throws IOException {
    var error = explore("NEXT Advance SYMMETRY Alike PROPERTY Early", "").err();
    assertTrue(error.contains("liveness in Early"), error);
  }

  @Test
  void theJsonHasTheFiguresAndTheVariableToBound() throws IOException {
    var json = JsonMapper.shared().readTree(explore("NEXT Endless", " --json").out());
    var advice = json.get("tooLarge");
    assertEquals("[1,6,21,51]", advice.get("levels").toString());
    assertTrue(advice.at("/distinctValues/stage").asInt() > 1, advice::toString);
    assertTrue(advice.at("/remedies/0").asString().startsWith("If day"), advice::toString);
  }
}
