package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.report.CaseVerdict;
import tern.cli.MainTest.Outcome;
import tools.jackson.databind.json.JsonMapper;

class ExploreCommandTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private static void assertContains(String text, Outcome outcome) {
    assertTrue(outcome.out().contains(text), outcome.toString());
  }

  @Test
  void aViolationIsShownWithItsTrace() {
    var outcome = MainTest.tern("explore", "cancel");
    assertEquals(1, outcome.status(), outcome.err());
    assertContains("cancel seed: ", outcome);
    assertContains(", complete\n", outcome);
    assertContains("NoAssertionInv", MainTest.tern("explore", "cancel", "--verbose"));
    assertTrue(outcome.out().lines().count() <= 45, outcome.out());
    assertContains("HandleExportCancelUnknown, in 7 steps\n   1  ExportDir(r0, /a, r1)", outcome);
    assertContains("   7  HandleExportCancel(r1, r0)", outcome);
  }

  @Test
  void aCheckWithoutTlcNamesTheCommandThatDrawsItsFirstViolation() {
    assertContains(
        "\nFor a diagram: checker/tern find cancel --protocol seed 'any aborted on HandleExportCancelUnknown'\n",
        MainTest.tern("check", "cancel", "--protocol", "seed", "--kernel-only"));
  }

  @Test
  void theSoundProtocolHolds() {
    var outcome = MainTest.tern("explore", "cancel", "--protocol", "sound", "--json");
    assertEquals(0, outcome.status(), outcome.err());
    var json = JSON.readTree(outcome.out());
    assertEquals("sound", json.at("/protocol").stringValue());
    assertTrue(json.at("/complete").booleanValue());
    assertTrue(json.at("/violations").isEmpty());
    assertTrue(json.at("/kernel/distinct").intValue() > 1000);
  }

  @Test
  void aStateLimitStopsTheExplorationAndReportsTheDepth() {
    var outcome = MainTest.tern("explore", "handover", "--max-states", "100", "--json");
    assertEquals(2, outcome.status(), outcome.err());
    var json = JSON.readTree(outcome.out());
    assertFalse(json.at("/complete").booleanValue());
    assertTrue(json.at("/completeDepth").intValue() > 3);
    assertContains(
        "stopped: complete to depth ", MainTest.tern("explore", "handover", "--max-states", "100"));
  }

  @Test
  @Tag("exhaustive")
  void aStoppedExplorationNamesTheLimitAndHowToRaiseIt() {
    assertContains(
        "\nStopped by --max-states. To explore further: checker/tern explore late --protocol sound"
            + " --repair MatchCancel --set MaxPins=1 --max-states 200\n",
        MainTest.tern(
            "explore",
            "late",
            "--protocol",
            "sound",
            "--repair",
            "MatchCancel",
            "--set",
            "MaxPins=1",
            "--max-states",
            "100"));
    assertContains(
        "\nStopped by --time. To explore further: checker/tern explore waits-all --protocol seed --time 2s\n",
        MainTest.tern("explore", "waits-all", "--time", "0s"));
    var json = JSON.readTree(MainTest.tern("explore", "late", "--max-states", "9", "--json").out());
    assertEquals("states", json.at("/stopped").stringValue());
  }

  @Test
  void theLastLineAndTheJsonNameTheSkippedChecks() {
    assertEquals(
        "Not checked: the TLA+ spec, liveness. To check liveness: checker/tern liveness handover --protocol seed",
        MainTest.tern("explore", "handover").out().lines().toList().getLast());
    assertEquals(
        "The search is INCOMPLETE and found no violation so far.",
        MainTest.tern("explore", "handover", "--max-states", "9").out().lines().toList().getLast());
    assertContains("\"livenessChecked\":false", MainTest.tern("explore", "handover", "--json"));
  }

  @Test
  void anUnfinishedSearchIsNotDecided() {
    var cut = MainTest.tern("explore", "handover", "--max-states", "9", "--json");
    assertEquals(2, cut.status());
    assertEquals("tern: the search was stopped by --max-states after 10 states\n", cut.err());
    assertContains("\"complete\":false", cut);
    assertEquals(0, MainTest.tern("explore", "handover").status());
    assertEquals(1, MainTest.tern("explore", "cancel", "--max-states", "900").status());
  }

  @Test
  void anUnfinishedSearchOfAClassHasAResultInJson() {
    var cut =
        MainTest.tern("explore", "org.example.Mistakes.Growing", "--max-states", "9", "--json");
    assertEquals(2, cut.status());
    assertContains("\"complete\":false", cut);
    assertContains(
        "\"verdict\":\"" + CaseVerdict.UNFINISHED + "\"",
        MainTest.tern("check", "org.example.Mistakes.Growing", "--time", "0s", "--json"));
  }

  @Test
  void theExpectedSizeComesFromTheManifest() {
    var outcome = MainTest.tern("explore", "handover", "--verbose");
    assertContains("Expected for handover seed: 580 states, 1,460 steps, depth 23", outcome);
    assertFalse(
        MainTest.tern("explore", "handover", "--set", "MaxPins=0", "--verbose")
            .out()
            .contains("Expected for"));
  }

  @Test
  void memoryIsAccountedForPartByPart() {
    var outcome = MainTest.tern("explore", "handover", "--verbose");
    assertContains("\n  visited set             580 ", outcome);
    assertContains(" bytes per state; heap in use: ", outcome);
    var json = JSON.readTree(MainTest.tern("explore", "handover", "--json").out()).at("/memory");
    assertEquals("visited set", json.at("/parts/0/part").stringValue());
    assertEquals(580, json.at("/parts/0/number").intValue());
    assertEquals("sleep sets", json.at("/parts/3/part").stringValue());
    assertEquals("node values", json.at("/parts/5/part").stringValue());
    for (var part : json.at("/parts")) {
      assertTrue(part.at("/bytes").intValue() >= 4 * part.at("/number").intValue(), part::toString);
    }
    assertTrue(json.at("/heap").longValue() > 1_000_000);
  }

  @Test
  void badInputIsOneLine() {
    assertEquals(
        "tern: --max-states must be at least 1, but is 0\n",
        MainTest.tern("explore", "handover", "--max-states", "0").err());
    assertEquals(
        "tern: --max-memory must be at least 256m\n",
        MainTest.tern("explore", "handover", "--max-memory", "255m").err());
    assertEquals(
        "tern: Invalid value for option '--max-memory': '8' is not a size; use a value such as 512m or 8g"
            + " (see tern explore --help)\n",
        MainTest.tern("explore", "handover", "--max-memory", "8").err());
    assertEquals(
        "tern: no model handovr, did you mean handover?\n",
        MainTest.tern("explore", "handovr").err());
  }

  @Test
  void theGraphOfAClassIsDrawn(@TempDir Path directory) throws Exception {
    var file = directory.resolve("clock.dot");
    MainTest.tern("explore", "org.example.HourClock", "--set", "hours=5", "--dot", file.toString());
    var lines = Files.readAllLines(file);
    assertEquals(7, lines.stream().filter(line -> line.endsWith("[label=\"Tick\"];")).count());
    assertTrue(lines.stream().anyMatch(line -> line.endsWith("color=red];")), lines::toString);
  }
}
