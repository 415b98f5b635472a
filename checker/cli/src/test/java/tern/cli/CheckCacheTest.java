package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.cli.MainTest.Outcome;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Tests `tern check` with a cache, and with `--kernel-only`.
@Isolated
final class CheckCacheTest {
  private static final String CACHE = "tern.cache";

  private final TemporaryHome home;

  CheckCacheTest(@TempDir Path directory) {
    home = new TemporaryHome(directory);
    System.setProperty(CACHE, home.file("cache").toString());
  }

  @AfterEach
  void end() {
    System.clearProperty(CACHE);
    home.close();
  }

  private static Outcome check(int status, String... options) {
    var words = Stream.concat(Stream.of("check", "tiny", "--protocol", "seed"), Stream.of(options));
    var outcome = MainTest.tern(words.toArray(String[]::new));
    assertEquals(status, outcome.status(), outcome.toString());
    return outcome;
  }

  /// Parses a JSON report, leaving out its timings.
  private static ObjectNode json(Outcome outcome) {
    var text = outcome.out().replaceAll(",\"seconds\":[0-9.]+", "");
    return (ObjectNode) JsonMapper.builder().build().readTree(text);
  }

  /// Defines an invariant in the spec, and names it in the model `tiny`.
  private void addInvariant(String name, String formula) {
    var next = "ReachExportLocking ==";
    home.replace("spec/Reachability.tla", next, name + " == " + formula + "\n" + next);
    home.replace("spec/models/tiny.cfg", "Repairs = {}", "Repairs = {}\nINVARIANT " + name);
  }

  private static void assertSays(String text, Outcome outcome) {
    assertTrue(outcome.out().contains(text), outcome.toString());
  }

  @Test
  @Tag("exhaustive")
  void aCachedRowIsMarkedAndOtherwiseEqual() {
    var fresh = json(check(0, "--json", "--fresh"));
    assertFalse(fresh.get("cached").booleanValue());
    assertEquals(fresh.deepCopy().put("cached", true), json(check(0, "--json")));
    assertFalse(check(0).out().contains("TLC"));
    var table = check(0, "--verbose");
    assertSays("properties hold (cached)\n", table);
    assertSays("Checked with TLC 2.18 of 20 March 2023\n", table);
    assertSays("1 of 1 used a cached result for the spec; --fresh searches it again\n", table);
  }

  @Test
  @Tag("exhaustive")
  void tlcRunsAgainOnRequestAndAfterAChangeOfTheSpec() {
    var fresh = json(check(0, "--json", "--fresh"));
    assertEquals(fresh, json(check(0, "--json", "--fresh")));

    home.replace("spec/Properties.tla", "NoAssertionInv == Alive", "NoAssertionInv == ~Alive");
    assertSays("NoAssertionInv", check(1));
  }

  @Test
  @Tag("exhaustive")
  void aViolationOfANamedPropertyIsNotCached() {
    addInvariant("IdleInv", "\\A r \\in Ranks : mds[r].exports = Empty");
    assertSays("tiny seed: IdleInv, in 1 step", check(1));
    assertFalse(Files.exists(home.file("cache")));
  }

  @Test
  @Tag("exhaustive")
  void theCheckUsesTheRepairedTlc() {
    addInvariant("OddInv", "Tail([[i \\in 1..2 |-> budget.exports] EXCEPT ![2] = -1])[1] >= 0");
    assertSays("tiny seed: OddInv, in 0 steps", check(1));
  }

  @Test
  @Tag("exhaustive")
  void aNamedPropertyThatHoldsIsListedApartAlsoFromTheCache() {
    addInvariant("SaneInv", "budget.exports >= 0");
    assertSays("\nProperties of your file that hold\n  SaneInv\n", check(0));
    var cached = check(0);
    assertSays("(cached)", cached);
    assertSays("\nProperties of your file that hold\n  SaneInv\n", cached);
  }

  @Test
  @Tag("exhaustive")
  void aCacheThatCannotBeWrittenChangesNoVerdict() throws IOException {
    Files.createFile(home.file("cache"));
    var outcome = check(0);
    assertSays("1 case without a violation\n", outcome);
    assertTrue(outcome.err().matches("tern: cannot write to the cache in .*\n"), outcome.err());
  }

  @Test
  void kernelOnlyComparesTheGraphHashWithTheManifest() {
    home.write("spec/Exporting.tla", "TLC cannot read this.");
    var report = json(check(0, "--kernel-only", "--json"));
    assertTrue(report.get("spec").isNull() && report.get("equal").isNull(), report.toString());
    var hash = report.get("graphHash").stringValue();
    home.write(
        "spec/models/manifest.json",
        """
        {"models": [{"name": "tiny", "theme": "t", "purpose": "p", "set": "default", "seed":
          {"distinct": %s, "transitions": %s, "depth": %s, "graphHash": "%s", "violations": []}}]}
        """
            .formatted(
                report.at("/kernel/distinct"),
                report.at("/kernel/transitions"),
                report.at("/kernel/depth"),
                hash));
    assertSays("Only the Java code was checked", check(0, "--kernel-only"));
    home.replace("spec/models/manifest.json", hash, "00");
    assertSays("graph hash: " + hash + ", but the manifest expects 00", check(1, "--kernel-only"));
  }
}
