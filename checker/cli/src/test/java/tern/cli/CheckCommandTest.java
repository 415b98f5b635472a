package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.cli.MainTest.Outcome;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Isolated
class CheckCommandTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final TemporaryHome home;

  CheckCommandTest(@TempDir Path directory) {
    home = new TemporaryHome(directory);
  }

  @AfterEach
  void end() {
    home.close();
  }

  private static void assertRefused(Outcome outcome, String error) {
    assertEquals(new Outcome(2, "", "tern: " + error + "\n"), outcome);
  }

  private static void assertContains(String text, Outcome outcome) {
    assertTrue(outcome.out().contains(text), outcome.toString());
  }

  /// Writes a manifest that expects the counts and graph hash of `report`, and the given depth, for
  /// the protocol `seed`.
  private void expect(JsonNode report, int depth) {
    var manifest = JSON.createObjectNode();
    var entry = manifest.putArray("models").addObject();
    entry.put("name", "tiny").put("theme", "t").put("purpose", "p").put("set", "default");
    var seed = entry.putObject("seed");
    seed.set("distinct", report.at("/kernel/distinct"));
    seed.set("transitions", report.at("/kernel/transitions"));
    seed.put("depth", depth);
    seed.set("graphHash", report.at("/graphHash"));
    seed.putArray("violations");
    home.write("spec/models/manifest.json", JSON.writeValueAsString(manifest));
  }

  @Test
  @Tag("exhaustive")
  void aViolationThatOnlyTheSpecHasIsDrawn() {
    home.replace("spec/Taking.tla", "durable == Write(t, entry)", "durable == t");
    var outcome = MainTest.tern("check", "tiny", "--protocol", "sound");
    assertEquals(1, outcome.status());
    assertContains("The TLA+ spec and the Java code differ,", outcome);
    assertContains("  - (in the spec only)\n", outcome);
    assertContains("●", outcome);
    assertContains(" is violated.\n", outcome);
    assertContains("\nJournalAuthInv      no lost update", outcome);
    assertContains("no lost update  fails in the spec only\n", outcome);
    assertFalse(outcome.out().contains("tern find"), outcome.out());
  }

  @Test
  @Tag("exhaustive")
  void tlcChecksAStepPropertyThatTheFileNamesUnderEveryProtocol() {
    home.replace(
        "spec/PropertiesOfOwnership.tla", "OwnershipProp ==", "OwnershipProp == [][FALSE]_mds /\\");
    home.replace("spec/models/tiny.cfg", "Repairs = {}", "PROPERTY OwnershipProp");
    var outcome = MainTest.tern("check", "tiny", "--protocol", "seed");
    assertEquals(1, outcome.status());
    assertContains("of module PropertiesOfOwnership  -           1  ", outcome);
    assertFalse(outcome.out().contains("  holds"), outcome.out());
  }

  @Test
  @Tag("exhaustive")
  void onlyTheViolatedOneOfSeveralTemporalPropertiesIsBlamed() {
    var report = MainTest.tern("check", "tiny", "--protocol", "seed", "--kernel-only", "--json");
    expect(JSON.readTree(report.out()), /* depth= */ 19);
    home.replace(
        "spec/models/manifest.json",
        "\"violations\"",
        "\"properties\":[\"ExportEndsProp\",\"ImportEndsProp\"],\"violations\"");
    home.replace(
        "spec/Liveness.tla", "\\notin DOMAIN mds[r].imports", "\\in DOMAIN mds[r].imports");
    var outcome = MainTest.tern("check", "tiny", "--protocol", "seed");
    assertContains("\nImportEndsProp ", outcome);
    assertContains("no hang         not established (because of ImportEndsProp)\n", outcome);
  }

  @Test
  void fuzzingDoesNotTrustTheManifestAfterAnEdit() {
    var report = MainTest.tern("check", "tiny", "--protocol", "seed", "--kernel-only", "--json");
    expect(JSON.readTree(report.out()), /* depth= */ 1);
    home.replace("spec/models/tiny.cfg", "MaxPins = 1", "MaxPins = 2");
    var outcome =
        MainTest.tern("fuzz", "tiny", "r1 aborted", "--events", "3000", "--random-seed", "1");
    assertContains("3,000 events", outcome);
    assertContains("The model has more steps than the manifest records.", outcome);
  }

  @Test
  @Tag("exhaustive")
  void checksAgainstTheManifest() {
    var first = MainTest.tern("check", "tiny", "--protocol", "seed", "--json");
    assertEquals(0, first.status(), first.toString());
    var report = JSON.readTree(first.out());
    assertEquals(
        List.of(
            "model",
            "protocol",
            "spec",
            "kernel",
            "equal",
            "actions",
            "graphHash",
            "properties",
            "violations",
            "verdict",
            "cached",
            "tlcVersion",
            "tlcWarnings",
            "established",
            "result"),
        List.copyOf(report.propertyNames()));
    assertEquals(report.at("/spec/distinct"), report.at("/kernel/distinct"));
    assertEquals("holds", report.at("/verdict").stringValue());
    assertTrue(report.at("/equal").booleanValue());
    assertEquals("2.18 of 20 March 2023", report.at("/tlcVersion").stringValue());
    assertEquals("[]", report.at("/tlcWarnings").toString());

    int depth = report.at("/kernel/depth").intValue();
    expect(report, depth);
    var second = MainTest.tern("check", "--verbose");
    assertEquals(0, second.status(), second.toString());
    assertContains("as expected", second);

    expect(report, depth + 1);
    var third = MainTest.tern("check");
    assertEquals(1, third.status(), third.toString());
    assertContains("depth: " + depth + ", but the manifest expects " + (depth + 1), third);
    assertContains("1 case with changed counts or hashes", third);
  }

  @Test
  @Tag("exhaustive")
  void reportsWhereSpecAndKernelDiffer() {
    home.replace("spec/Dispatching.tla", "!.mds.lastTid = tid]", "!.mds.lastTid = tid + 1]");
    var outcome = MainTest.tern("check", "tiny", "--protocol", "sound");
    assertEquals(1, outcome.status(), outcome.toString());
    assertContains("Then ExportDir(r0, /a, r1) gives different states:", outcome);
    assertContains("mds[0].lastTid: spec 2, kernel 1", outcome);
  }

  @Test
  @Tag("exhaustive")
  void aSyntaxErrorInTheSpecIsOneLine() {
    home.replace("spec/Dispatching.tla", "!.mds.lastTid = tid]", "!.mds.lastTid = = tid]");
    var outcome = MainTest.tern("check", "tiny", "--protocol", "seed");
    assertEquals(2, outcome.status());
    assertEquals("", outcome.out());
    assertTrue(outcome.err().matches("tern: tiny: Dispatching.tla:\\d+:\\d+: .*\n"), outcome.err());
  }

  @Test
  @Tag("exhaustive")
  void aFileWithoutAModuleIsNamed() {
    home.write("spec/Exporting.tla", "");
    assertRefused(
        MainTest.tern("check", "tiny", "--protocol", "seed"),
        "tiny: Exporting.tla is empty: restore it, or make room if the disk is full");
    home.write("spec/Exporting.tla", "To be written.\n");
    assertRefused(
        MainTest.tern("check", "tiny", "--protocol", "seed"),
        "tiny: Exporting.tla contains no TLA+ module");
  }

  @Test
  void aManifestWithoutModelsIsAnError() {
    assertRefused(
        MainTest.tern("check"),
        home.file("spec/models/manifest.json") + ": the manifest lists no model to check");
  }

  @Test
  void aBadBoundOrRepairSetIsReportedWithItsLine() {
    var file = home.file("spec/models/tiny.cfg");
    home.replace("spec/models/tiny.cfg", "MaxPins = 1", "MaxPins = -1");
    assertRefused(
        MainTest.tern("check", "tiny"),
        file + ":8: MaxPins: expected a non-negative number, not -1");
    home.replace("spec/models/tiny.cfg", "MaxPins = -1", "MaxPins = \"one\"");
    assertRefused(
        MainTest.tern("check", "tiny"),
        file + ":8: MaxPins: expected a non-negative number, not \"one\"");
    home.replace("spec/models/tiny.cfg", "Repairs = {}", "Repairs = 1");
    assertRefused(
        MainTest.tern("check", "tiny"), file + ":10: Repairs must be a set of names, such as {}");
  }

  @Test
  void anUnknownModelGetsASuggestion() {
    assertRefused(MainTest.tern("check", "tinny"), "no model tinny, did you mean tiny?");
    assertRefused(
        MainTest.tern("check", "bound"),
        "no model bound; name an example (abd-register, paxos, paxos-retry, raft-election, raft-log, two-phase-commit), a model of Ceph from tern models, or your own protocol as FILE.java, FILE.tla or a class on --class-path");
  }

  @Test
  void aBrokenConfigurationIsNamedWithItsLine() {
    home.replace("spec/models/tiny.cfg", "MaxPins = 1", "MaxPins = ");
    var outcome = MainTest.tern("check", "tiny");
    assertEquals(2, outcome.status());
    assertTrue(
        outcome.err().contains("tiny.cfg:8: cannot read the value of MaxPins"), outcome.err());
    home.replace("spec/models/tiny.cfg", "MaxPins = ", "MaxPuns = 1");
    assertRefused(
        MainTest.tern("check", "tiny"),
        home.file("spec/models/tiny.cfg") + ":8: MaxPuns: no such constant, did you mean MaxPins?");
  }

  @Test
  @Tag("exhaustive")
  void tlcChecksTheInvariantsThatAModelNames() {
    home.replace(
        "spec/Reachability.tla",
        "ReachExportLocking ==",
        "IdleInv == \\A r \\in Ranks : mds[r].exports = Empty\nReachExportLocking ==");
    home.replace(
        "spec/models/tiny.cfg",
        "Repairs = {}",
        "Repairs = {}\nINVARIANT NoAssertionInv IdleInv TypeOK_");
    var refused = MainTest.tern("check", "tiny");
    assertEquals(2, refused.status());
    assertTrue(
        refused.err().matches("(?s).*tiny.cfg:11: .* does not define TypeOK_; valid names .*"),
        refused.err());
    home.replace("spec/models/tiny.cfg", " TypeOK_", "");
    var outcome = MainTest.tern("check", "tiny", "--protocol", "seed");
    assertEquals(1, outcome.status(), outcome.toString());
    assertContains("tiny seed: IdleInv, in 1 step\n      r0 ", outcome);
    assertContains("• export /a to r1: starts in DISCOVERING\n", outcome);
    assertContains("\n✗ IdleInv is violated.\n", outcome);
    assertContains("1 case with 1 violation", outcome);
    var trace = home.file("way.ndjson").toString();
    assertEquals(0, MainTest.tern("find", "tiny", "r0 exporting /a", "--trace", trace).status());
    assertContains("✗ IdleInv is violated.", MainTest.tern("explain", trace));
  }

  @Test
  @Tag("exhaustive")
  void otherBoundsAreNotComparedWithTheManifest() {
    expect(
        JSON.readTree("{\"kernel\": {\"distinct\": 1, \"transitions\": 1}, \"graphHash\": \"\"}"),
        1);
    var outcome = MainTest.tern("check", "--set", "MaxPins=0");
    assertEquals(0, outcome.status(), outcome.toString());
    assertContains("1 case without a violation", outcome);
  }

  @Test
  void runningOutOfTimeIsReported() {
    var outcome = MainTest.tern("check", "tiny", "--time", "0s");
    assertEquals(2, outcome.status(), outcome.toString());
    assertContains("out of time", outcome);
    assertEquals(
        "tern: 2 of 2 cases ran out of time; raise the limit with --time, or name fewer models\n",
        outcome.err());
  }

  @Test
  void aJunitReportHasNoPassesAfterATimeout() throws Exception {
    var file = home.file("tern.xml");
    var outcome =
        MainTest.tern(
            "check", "tiny", "--time", "0s", "--protocol", "seed", "--junit-xml", file.toString());
    assertEquals(2, outcome.status(), outcome.toString());
    var xml = Files.readString(file);
    int cases = xml.split("<testcase ", -1).length - 1;
    assertTrue(
        xml.contains("tests=\"%d\" failures=\"0\" errors=\"1\" time=\"0.".formatted(cases)), xml);
    assertEquals(cases - 1, xml.split("<skipped ", -1).length - 1, xml);
  }

  @Test
  void badOptionsAreRefused() {
    assertRefused(
        MainTest.tern("check", "tiny", "--time", "soon"),
        "Invalid value for option '--time': 'soon' is not a duration; use a value such as 90s, 10m or 2h"
            + " (see tern check --help)");
    assertEquals(2, MainTest.tern("check", "tiny", "--set", "MaxPins").status());
    assertEquals(2, MainTest.tern("check", "tiny", "--set", "MaxPins=many").status());
    assertEquals(2, MainTest.tern("check", "tiny", "--repair", "Nothing").status());
    assertEquals(2, MainTest.tern("check", "tiny", "--tlc", "nowhere.jar").status());
    assertRefused(
        MainTest.tern("check", "tiny", "--fresh", "--kernel-only"),
        "--fresh runs TLC, but --kernel-only skips it; remove one of the two options");
    assertRefused(
        MainTest.tern("check", "tiny", "--shard", "3/3"),
        "--shard 3/3: more shards than cases; use at most 2");
  }

  @Test
  void checkingAClassWritesAJunitReport(@TempDir Path reports) throws Exception {
    var file = reports.resolve("tern.xml");
    var outcome =
        MainTest.tern(
            "check",
            "org.example.HourClock",
            "--set",
            "hours=5",
            "--kernel-only",
            "--junit-xml",
            file.toString());
    assertEquals(1, outcome.status(), outcome.toString());
    var xml = Files.readString(file);
    assertTrue(xml.contains("<failure message=\"✗ Early does not hold after 1 step\""), xml);
    assertTrue(xml.contains(">✗ Early does not hold after 1 step</failure>"), xml);
    assertTrue(
        xml.contains("<skipped message=\"Not compared with a TLA+ spec: --kernel-only"), xml);
  }
}
