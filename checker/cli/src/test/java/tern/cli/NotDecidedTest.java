package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tools.jackson.databind.json.JsonMapper;

/// Tests that a command exits with 0 only if it has decided all that was asked.
final class NotDecidedTest {
  @TempDir private Path directory = Path.of("");

  /// A protocol without properties.
  public record Silent() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      return n < 3 ? List.of(new Step<>("Count", n + 1)) : List.of();
    }
  }

  private MainTest.Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  /// Asserts that a command is not decided, in text and in JSON, until `name` is skipped.
  private void assertNeedsSkip(String name, String command) {
    var reasons = tern(2, command).err().lines().filter(it -> it.startsWith("tern: ")).toList();
    assertEquals(1, reasons.size(), reasons::toString);
    assertTrue(reasons.getFirst().endsWith("add --skip " + name), reasons::toString);
    assertEquals(
        "not decided",
        JsonMapper.shared().readTree(tern(2, command + " --json").out()).path("result").asString());

    assertTrue(tern(0, command + " --skip " + name).out().contains("Skipped: " + name + "."));
    var json = JsonMapper.shared().readTree(tern(0, command + " --json --skip " + name).out());
    assertEquals("passed", json.path("result").asString());
    assertEquals(name, json.at("/skipped/0").asString());
  }

  @ParameterizedTest
  @CsvSource({"liveness two-phase-commit --set managers=6", "diff handover seed sound"})
  void aLimitHasItsJson(String command) {
    var json = JsonMapper.shared().readTree(tern(2, command + " --time 0s --json").out());
    assertEquals("not decided", json.path("result").asString());
    assertFalse(json.path("warnings").isEmpty(), json::toString);
  }

  private void writeModel(String name, String specification, String entry, String definition)
      throws IOException {
    Files.writeString(
        directory.resolve(name + ".cfg"),
        "SPECIFICATION %s\nCONSTANTS Shape = \"one\" MaxExports = 1\n%s\n"
            .formatted(specification, entry));
    Files.writeString(
        directory.resolve(name + ".tla"),
        "---- MODULE %s ----\nEXTENDS Tern\n%s\n====\n".formatted(name, definition));
  }

  @ParameterizedTest
  @CsvSource({
    "NobodyWaits, explore two-phase-commit --set crashes=1 --symmetry",
    "NobodyWaits, check two-phase-commit --set crashes=1 --drop-stale --kernel-only",
    "no-property, explore tern.cli.NotDecidedTest$Silent",
    "no-property, check tern.cli.NotDecidedTest$Silent",
    "AllCommitted, fuzz two-phase-commit --steps 2 --events 20 --random-seed 1"
  })
  void aDoubtPreventsAPassUntilItIsSkipped(String name, String command) {
    assertNeedsSkip(name, command);
  }

  @Test
  void theJunitReportHasAnErrorIfTheResultIsNotDecided() throws IOException {
    var command = "check two-phase-commit --symmetry --kernel-only --junit-xml TMP/report.xml";
    tern(2, command);
    assertTrue(
        Files.readString(directory.resolve("report.xml"))
            .contains("<error message=\"liveness is not checked"));
    tern(0, command + " --skip NobodyWaits");
    assertFalse(Files.readString(directory.resolve("report.xml")).contains("<error"));
  }

  @Test
  void theFuzzerFindsTheBlockedManager() {
    var command = "fuzz two-phase-commit --set crashes=1 --events 5000 --random-seed 1";
    assertTrue(tern(1, command + " --output TMP/found").out().contains("✗ NobodyWaits: "));
    tern(0, command + " --skip NobodyWaits");
    tern(0, "liveness two-phase-commit --set crashes=1 --skip NobodyWaits --skip no-property");
  }

  @Test
  void aLimitLeavesAModelOfCephNotDecided() {
    var error = tern(2, "explore cancel --max-states 20").err();
    assertTrue(error.startsWith("tern: the search was stopped by --max-states"), error);
  }

  @Test
  void aCheckpointIsResumedOnlyWithItsSkips() {
    var start = "explore cancel --skip AttemptsInv --checkpoint TMP/c.ckpt --max-states 20";
    assertTrue(tern(2, start).out().contains("c.ckpt --skip AttemptsInv\n"));
    for (var other : List.of("", " --skip StoppedReplicasInv")) {
      var error = tern(2, "explore --resume TMP/c.ckpt" + other).err();
      assertTrue(error.contains("resume it with --skip AttemptsInv"), error);
    }
    var out = tern(1, "explore --resume TMP/c.ckpt --skip AttemptsInv").out();
    assertTrue(out.contains("✗ StoppedReplicasInv"), out);
  }

  @Test
  void thePredicateOfASearchCannotBeSkipped() {
    var error =
        tern(2, "fuzz two-phase-commit 'AllCommitted holds' --skip 'AllCommitted holds'").err();
    assertTrue(error.contains("--skip names the predicate"), error);
  }

  @Test
  void aBuiltInPropertyCanBeSkipped() {
    for (var command : List.of("explore cancel", "fuzz cancel --events 20000 --random-seed 1")) {
      assertTrue(tern(1, command).out().contains("✗ StoppedReplicasInv"));
      assertFalse(
          tern(1, command + " --skip StoppedReplicasInv").out().contains("✗ StoppedReplicasInv"));
      assertTrue(tern(2, command + " --skip Stopped").err().contains("cannot skip Stopped"));
    }
  }

  @Test
  @Tag("exhaustive")
  void aPropertyOfAModelThatOnlyTlcChecksIsNotDecided() throws IOException {
    writeModel(
        "Still",
        "Spec",
        "PROPERTY NoImportProp",
        "NoImportProp == [][DOMAIN mds'[1].imports = {}]_vars");
    assertNeedsSkip("NoImportProp", "explore TMP/Still.cfg --protocol sound");
    assertNeedsSkip("NoImportProp", "fuzz TMP/Still.cfg --protocol sound --events 200");
    writeModel(
        "Live",
        "FairSpec",
        "PROPERTY ImportsProp",
        "ImportsProp == <>(DOMAIN mds[1].imports # {})");
    assertNeedsSkip("ImportsProp", "liveness TMP/Live.cfg --protocol sound");
    tern(0, "fuzz TMP/Live.cfg --protocol sound --events 200");
  }

  @Test
  @Tag("exhaustive")
  void anInvariantThatCannotBeEvaluatedLeavesATraceNotDecided() throws IOException {
    writeModel("Faulty", "Spec", "INVARIANT FaultyInv", "FaultyInv == mds[0].phase = 1");
    Files.writeString(
        directory.resolve("t.ndjson"),
        """
        {"tern":1,"model":"Faulty.cfg","protocol":"sound","revision":8}
        {"action":"ExportDir","params":{"r":0,"d":"/a","p":1}}
        """);
    for (var command : List.of("validate", "replay")) {
      assertTrue(tern(2, command + " TMP/t.ndjson").err().contains("not checking FaultyInv"));
    }
    tern(0, "explain TMP/t.ndjson");
  }

  @Test
  @Tag("exhaustive")
  void aSafetyPropertyThatValidateCannotCheckLeavesALogNotDecided() throws IOException {
    writeModel(
        "Quiet", "Spec", "PROPERTY QuietProp", "QuietProp == [][DOMAIN mds'[0].exports = {}]_vars");
    Files.writeString(
        directory.resolve("t.ndjson"),
        """
        {"tern":1,"model":"Quiet.cfg"}
        {"action":"ExportDir"}
        """);
    assertTrue(tern(2, "validate TMP/t.ndjson").err().contains("QuietProp was not checked"));
    tern(0, "validate TMP/t.ndjson --kernel-only");

    writeModel(
        "Quiet", "FairSpec", "PROPERTY QuietProp", "QuietProp == <>[](DOMAIN mds[0].exports = {})");
    assertTrue(tern(0, "validate TMP/t.ndjson").out().contains("Not checked: QuietProp"));
  }
}
