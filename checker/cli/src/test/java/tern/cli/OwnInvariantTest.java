package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.Installation;
import tern.cli.MainTest.Outcome;
import tern.testing.Sharded;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;
import tools.jackson.databind.json.JsonMapper;

/// Runs the commands on a model whose file adds invariants. The module has the name of one of the
/// spec's modules, which it replaces.
final class OwnInvariantTest {
  private static final String MODULE =
      """
      ---- MODULE Guarantees ----
      EXTENDS Liveness, TLC
      PairedInv == DOMAIN mds[1].imports \\subseteq DOMAIN mds[0].exports
      Limit == 1
      OneExportInv == \\A r \\in Ranks : Cardinality(DOMAIN mds[r].exports) <= Limit
      FaultyInv == DOMAIN mds[1].imports = {} \\/ mds[1].imports["/a"].phase = "x"
      EndsProp == <>[](DOMAIN mds[0].exports = {})
      NoAckInv == \\A d \\in DOMAIN mds[1].imports : mds[1].imports[d].state # "ACKING"
      TypoInv == \\A d \\in DOMAIN mds[0].exports : mds[0].exports[d].state = "WARN" => d = "/"
      FirstInv == mds[0].lastTid = 0 => DOMAIN mds[1].imports = {}
      FieldInv == [mds[0] EXCEPT !.lastTd = 0].lastTid = mds[0].lastTid
      QuietProp == [][DOMAIN mds'[0].exports = {}]_vars
      SpotInv == mds[0].lastTid # RandomElement(7..9)
      ====
      """;

  /// Six steps, of which the fourth violates `PairedInv`.
  private static final String TRACE =
      """
      {"tern":1,"model":"Guarantees.cfg","protocol":"sound","revision":4}
      {"action":"ExportDir","params":{"r":0,"d":"/a","p":1}}
      {"action":"HandleExportDiscover","params":{"r":1,"p":0}}
      {"action":"RemoteWaiter","params":{"r":0,"d":"/a"}}
      {"action":"FindStaleExportFreeze","params":{"r":0,"d":"/a"}}
      {"action":"HandleDiscover","params":{"r":0,"p":1}}
      {"action":"HandleExportCancel","params":{"r":1,"p":0}}
      """;

  private static final String MODEL = "TMP/Guarantees.cfg --protocol sound";

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(directory.resolve("Guarantees.tla"), MODULE);
    Files.writeString(directory.resolve("t.ndjson"), TRACE);
    checking("INVARIANTS PairedInv OneExportInv PROPERTY EndsProp");
  }

  private void checking(String properties) throws IOException {
    Files.writeString(
        directory.resolve("Guarantees.cfg"),
        "SPECIFICATION FairSpec\nCONSTANTS Shape = \"one\" MaxExports = 1 MaxWaiters = 1\n"
            + properties);
  }

  private Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  private static void assertContains(String text, String... parts) {
    for (var part : parts) {
      assertTrue(text.replaceAll("\n +", " ").contains(part), part + " is not in:\n" + text);
    }
  }

  @Test
  @Tag("exhaustive")
  void exploreDecidesTheInvariantsAndNamesTheUncheckedProperty() {
    var outcome = tern(1, "explore " + MODEL);
    assertContains(
        outcome.out(),
        "PairedInv, in 4 steps",
        "✗ PairedInv is violated. Guarantees.tla:3  ",
        "where DOMAIN mds[0].exports = {}, mds[0].exports = <<>>\nOneExportInv holds in every state.\nAll 50 built-in",
        "Not checked: EndsProp. Only TLC can check that:",
        "'PairedInv fails'");
    assertEquals("", outcome.err());
  }

  @Test
  @Tag("exhaustive")
  void exploreMarksEveryViolationAndAdvisesOnThatOfTheFile() throws IOException {
    checking("INVARIANT NoAckInv");
    assertContains(
        tern(1, "explore TMP/Guarantees.cfg --set MaxLocks=1 --set MaxStops=1").out(),
        "✗ NoAckInv is violated. Guarantees.tla:8  ",
        "where mds[1].imports[d].state = \"ACKING\"\n✗ ",
        "✗ StoppedReplicasInv is violated.\n",
        "✗ The assertion HandleExportCancelUnknown fails.\n",
        "'NoAckInv fails'");
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({
    "SPECIFICATION FairSpec PROPERTY QuietProp, fuzz --events 100, 2, --skip QuietProp",
    "PROPERTY EndsProp, fuzz --events 100, 0, Not checked: EndsProp",
    "PROPERTY EndsProp, liveness, 2, --skip EndsProp",
    "INVARIANT SpotInv, explore --json, 2, '\"SpotInv\":\"sampled\"'",
    "INVARIANT SpotInv, check, 2, only some results of RandomElement"
  })
  void anUndecidedPropertyPreventsAPass(String entries, String command, int status, String text)
      throws IOException {
    Files.writeString(
        directory.resolve("Guarantees.cfg"),
        (entries.startsWith("SPEC") ? "" : "SPECIFICATION Spec ")
            + entries
            + " CONSTANTS Shape = \"one\" MaxExports = 1");
    var outcome = tern(status, command + " " + MODEL);
    assertContains(outcome.out() + outcome.err(), text);
  }

  @Test
  @Tag("exhaustive")
  void findDecidesTheInvariantThatItSeeks() {
    assertContains(
        tern(1, "find " + MODEL + " 'OneExportInv fails'").out(),
        "OneExportInv holds in every state.",
        "Not checked: PairedInv, EndsProp.");
  }

  @Test
  @Tag("exhaustive")
  void withoutTlcTheVerdictSaysThatTheInvariantsAreUnchecked() throws IOException {
    checking("INVARIANT PairedInv");
    var validated = tern(0, "validate TMP/t.ndjson --kernel-only");
    assertContains(validated.out(), "Not checked: PairedInv. To check that:", " explore ");
    var checked = tern(0, "check " + MODEL + " --kernel-only --json");
    assertContains(checked.out(), "\"notChecked\":[\"PairedInv\"]", "\"PairedInv\":\"left out\"");
  }

  @Test
  @Tag("exhaustive")
  void fuzzShrinksAViolationAndClaimsNoRepair() {
    var out = tern(1, "fuzz " + MODEL + " --scale 2 --events 2000 --random-seed 1").out();
    assertContains(
        out,
        "✗ PairedInv is violated.",
        "✗ PairedInv: 4 steps (shortest)",
        "50 properties, OneExportInv at every step");
    assertFalse(out.contains("no single repair"), out);
  }

  @Test
  @Tag("exhaustive")
  void aStoredTraceIsTestedInEveryState() {
    assertContains(
        tern(1, "validate TMP/t.ndjson").out(),
        "✗ step 4, on line 5, violates PairedInv",
        "OneExportInv holds in the allowed steps");
    var replayed = tern(2, "replay TMP/t.ndjson --as-test TMP/PairedTest.java");
    assertContains(replayed.out(), "✗ PairedInv is violated after step 4.");
    assertContains(replayed.err(), "the trace violates PairedInv, which a generated test cannot");
    assertFalse(Files.exists(directory.resolve("PairedTest.java")));
  }

  @Test
  @Tag("exhaustive")
  void anInvariantThatOnlySomeMatchingBehavioursViolateIsNotSaidToHold() throws IOException {
    var header = TRACE.lines().findFirst().orElseThrow();
    var anyStep = "\n{\"state\":{\"mds\":[{\"rank\":0}]}}";
    Files.writeString(directory.resolve("t.ndjson"), header + anyStep.repeat(6));
    var out = tern(1, "validate TMP/t.ndjson").out();
    assertContains(out, "✗ PairedInv is violated in some of the behaviours", "OneExportInv holds");
    assertFalse(out.contains("PairedInv holds"), out);
  }

  @Test
  @Tag("exhaustive")
  void tlcConfirmsAReducedTrace() throws IOException {
    tern(0, "explain TMP/t.ndjson --reduce --format tla --output TMP/Reduced.tla");
    var module = directory.resolve("Reduced.tla");
    assertContains(Files.readString(module), "4 steps", "EXTENDS Guarantees");
    var config = Files.readString(directory.resolve("Reduced.cfg"));
    var spec = new TlcSpec(module, config, List.of(Installation.spec()));
    try (var run = TlcRun.start(TlcJar.bundled(), spec, TlcOptions.workers(1), _ -> {})) {
      var verdict = assertInstanceOf(Verdict.InvariantViolated.class, run.await().verdict());
      assertContains(verdict.toString(), "PairedInv");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "explore " + MODEL,
        "fuzz " + MODEL + " --events 2000",
        "find " + MODEL + " \"FaultyInv holds and r1 owns /a\""
      })
  @Tag("exhaustive")
  @Sharded(3)
  void anInvariantThatTlcCannotEvaluateIsReportedWithItsPlaceAndState(String command)
      throws IOException {
    checking("INVARIANT FaultyInv");
    var lines = tern(2, command).err().lines().filter(it -> it.startsWith("tern: ")).toList();
    assertContains(
        lines.getLast(),
        "tern: Guarantees.tla:6:",
        "TLC cannot evaluate FaultyInv",
        "phase",
        "after 2 steps: ExportDir(r0, /a, r1); HandleExportDiscover(r1, r0)");
  }

  @ParameterizedTest
  @CsvSource({
    "replay, 2, Not checked: FaultyInv., after 2 steps: ExportDir",
    "explain, 0, FaultyInv was not checked., after 2 steps: ExportDir",
    "validate, 1, Not checked: FaultyInv., 'after step 2, on line 3'"
  })
  @Tag("exhaustive")
  @Sharded(3)
  void aTraceIsShownWithoutAnInvariantThatTlcCannotEvaluate(
      String command, int status, String verdict, String state) throws IOException {
    checking("INVARIANTS FaultyInv PairedInv");
    Files.writeString(
        directory.resolve("t.ndjson"),
        TRACE.replace("\"revision\"", "\"violates\":\"FaultyInv\",\"revision\""));
    var outcome = tern(status, command + " TMP/t.ndjson");
    assertContains(outcome.out(), verdict, "✗", "PairedInv");
    assertContains(outcome.err(), "warning: not checking FaultyInv: Guarantees.tla:6:", state);
  }

  @ParameterizedTest
  @CsvSource({
    "explain --format ndjson, 0, HandleExportCancel",
    "validate, 2, 'Not checked: PairedInv, OneExportInv, EndsProp.'"
  })
  @Tag("exhaustive")
  void aTraceIsShownIfTlcCannotLoadItsModule(String command, int status, String result)
      throws IOException {
    Files.writeString(
        directory.resolve("Guarantees.tla"), MODULE.replace("Limit", "AnnouncedToBystander"));
    var outcome = tern(status, command + " TMP/t.ndjson");
    assertContains(outcome.out(), result);
    assertContains(outcome.err(), "not checking PairedInv, OneExportInv: ", "AnnouncedToBystander");
    assertEquals(1, outcome.err().split("not checking", -1).length - 1, outcome.err());
  }

  @Test
  void replayTestsABuiltInInvariantThatTheFileNames() throws IOException {
    var cancel = Files.readString(Installation.models().resolve("cancel.cfg"));
    Files.writeString(directory.resolve("C.cfg"), cancel + "INVARIANT StoppedReplicasInv");
    Files.copy(
        Installation.spec().resolve("findings/stopped-replica.ndjson"),
        directory.resolve("s.ndjson"));
    assertContains(
        tern(0, "replay TMP/s.ndjson --model TMP/C.cfg").out(),
        "✗ StoppedReplicasInv is violated after step ");
  }

  @Test
  @Tag("exhaustive")
  void aTraceIsShownIfItsModuleHasASyntaxError() throws IOException {
    checking("CONSTANT Limit = 1 INVARIANTS PairedInv OneExportInv");
    Files.writeString(
        directory.resolve("Guarantees.tla"), MODULE.replace("Limit == 1", "(* Limit"));
    var outcome = tern(2, "replay TMP/t.ndjson");
    assertContains(outcome.out(), "6 steps, all allowed", "Not checked: PairedInv, OneExportInv");
    assertContains(
        outcome.err(), "warning: not checking the file's properties: ", "Guarantees.tla");
    tern(2, "explore " + MODEL);
  }

  @ParameterizedTest
  @CsvSource({
    "check, never arose",
    "explore --max-states 20, was not seen",
    "fuzz --events 2000 --random-seed 1, was not seen"
  })
  @Tag("exhaustive")
  @Sharded(3)
  void aConditionThatDoesNotAriseIsNamed(String command, String words) throws IOException {
    checking("INVARIANTS TypoInv FirstInv FieldInv");
    var outcome = tern(command.contains("--max-states") ? 2 : 0, command + " " + MODEL);
    assertContains(
        outcome.out(),
        "Warning: Guarantees.tla:9:45: a part of TypoInv ",
        "vacuous: at this place, the condition"
            + " mds[0].exports[d].state = \"WARN\" %s.".formatted(words));
    assertEquals(2, outcome.out().split("Warning: ", -1).length, outcome.out());
    assertContains(outcome.out() + outcome.err(), "EXCEPT");
  }

  @Test
  @Tag("exhaustive")
  void aResumedSearchKnowsTheConditionsThatAroseBeforeItsCheckpoint() throws IOException {
    checking("INVARIANTS TypoInv FirstInv");
    tern(2, "explore " + MODEL + " --max-states 10 --checkpoint TMP/c.ckpt");
    var json = JsonMapper.shared().readTree(tern(0, "explore --resume TMP/c.ckpt --json").out());
    var vacuous = json.required("established").required("vacuous");
    assertEquals(List.of("TypoInv"), vacuous.findValuesAsString("invariant"));
    assertTrue(vacuous.required(0).required("decided").asBoolean());
  }

  @Test
  @Tag("exhaustive")
  void anUnknownOperatorIsReportedInOneLine() throws IOException {
    Files.writeString(directory.resolve("Guarantees.tla"), MODULE.replace("<= Limit", "<= Most"));
    assertEquals(
        "tern: TLC: Guarantees.tla:5:72: Unknown operator: `Most'.\n",
        tern(2, "explore " + MODEL).err());
  }

  @Test
  void aRenamedCopyOfAModuleIsRefusedIfItChangesABuiltInInvariant() throws IOException {
    var copy =
        Files.readString(Installation.spec().resolve("PropertiesOfOwnership.tla"))
            .replace("MODULE PropertiesOfOwnership", "MODULE Guarantees");
    checking("INVARIANT SingleCandidateInv");
    Files.writeString(
        directory.resolve("Guarantees.tla"),
        copy.replaceFirst("(LOCAL Claims.*?==)", "$1 IF FALSE THEN {} ELSE"));
    assertContains(
        tern(2, "explore " + MODEL).err(), "SingleCandidateInv has different definitions");
  }

  @Test
  @Tag("exhaustive")
  void aCheckpointIsResumedOnlyWithItsInvariants() throws IOException {
    checking("INVARIANT OneExportInv");
    tern(2, "explore " + MODEL + " --max-states 10 --checkpoint TMP/c.ckpt");
    var module = directory.resolve("Guarantees.tla");
    Files.writeString(module, MODULE.replace("Limit == 1", "Limit == 0"));
    var resume = "explore --resume TMP/c.ckpt";
    assertContains(tern(2, resume).err(), "the invariant OneExportInv has changed");
    Files.writeString(module, MODULE.replace("Limit == 1", "Limit == (* the same *) 1"));
    assertContains(tern(0, resume).out(), "complete\nOneExportInv holds in every state.");
    checking("");
    assertContains(tern(2, resume).err(), "the invariant OneExportInv has been removed");
  }

  @Test
  @Tag("exhaustive")
  void aMisspeltStringGivesAWarningInAnyFormAndAForbiddenPartDoesNot() throws IOException {
    Files.writeString(
        directory.resolve("Forms.tla"),
        """
        ---- MODULE Forms ----
        EXTENDS Liveness
        Ex(s) == "/a" \\in DOMAIN mds[0].exports /\\ mds[0].exports["/a"].state = s
        Acking == "/a" \\in DOMAIN mds[1].imports /\\ mds[1].imports["/a"].state = "ACKING"
        Sent == \\E i \\in DOMAIN net[0][1] : net[0][1][i].type = "MExportDir" /\\ net[0][1][i].dir = "/a"
        Implied == Ex("PREPPING") => ~Sent
        Either == ~Ex("PREPPING") \\/ ~Sent
        OwnWords == (IF Acking THEN "at work" ELSE "at ease") \\in {"at work", "at ease"}
        TypoLast == ~(Acking /\\ Ex("LOGGING_FINISH"))
        TypoStep == [][Ex("LOGGING_FINISH") => mds' = mds]_vars
        ====
        """);
    Files.writeString(
        directory.resolve("Forms.cfg"),
        """
        SPECIFICATION Spec CONSTANTS Shape = "one" MaxExports = 1
        INVARIANT Implied Either OwnWords TypoLast PROPERTY TypoStep
        \\* A comment does not make "LOGGING_FINISH" known.
        """);
    var json =
        JsonMapper.shared().readTree(tern(0, "check TMP/Forms.cfg --protocol sound --json").out());
    assertEquals(
        List.of("TypoLast", "TypoStep"),
        json.required("established").required("vacuous").findValuesAsString("invariant"));
  }
}
