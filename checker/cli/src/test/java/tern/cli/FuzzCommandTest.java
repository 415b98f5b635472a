package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.cli.MainTest.Outcome;
import tools.jackson.databind.json.JsonMapper;

/// Tests `tern fuzz` and `tern validate` with the files that they write and read. The transcripts
/// cover their messages.
final class FuzzCommandTest {
  @TempDir private Path directory = Path.of("");

  private Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  private void says(String text, int status, String command) {
    var out = tern(status, command).out();
    assertTrue(out.contains(text), out);
  }

  @Test
  @Tag("exhaustive")
  void theSameSeedGivesTheSameOutputOnSeveralThreads() {
    var command = "fuzz cancel --events 5000 --threads 3 --random-seed 7";
    var out = tern(1, command).out();
    assertEquals(out, tern(1, command + " --time 1h").out());
    for (var text :
        List.of(
            "HandleExportCancelUnknown: 7 steps (shortest)",
            "removed by: IgnoreUnknownCancel",
            "% of its steps",
            "To search all states, 2,032 by the manifest: checker/tern explore cancel --protocol seed\n")) {
      assertTrue(out.contains(text), out);
    }
  }

  @Test
  void walksThatAllEndAtTheirLimitGiveAWarning() {
    var command = "fuzz two-phase-commit --steps 2 --events 20 --random-seed 1 --skip AllCommitted";
    says("\nCut off after 2 steps: ", 0, command);
    says("\"walksCutOff\":", 0, command + " --json");
  }

  @Test
  @Tag("exhaustive")
  void aViolationIsWrittenReplaysAndStaysInTheCorpus() {
    var command = "fuzz cancel --scale 2 --random-seed 1 --corpus TMP/corpus --events ";
    tern(1, command + "5000 --output TMP");
    says("7 steps", 0, "replay TMP/cancel-HandleExportCancelUnknown-IgnoreUnknownCancel.ndjson");
    assertTrue(
        Files.exists(
            directory.resolve("FuzzCancelHandleExportCancelUnknownIgnoreUnknownCancelTest.java")));
    var first =
        JsonMapper.shared().readTree(tern(1, command + "1 --json").out()).at("/violations/0");
    assertEquals(
        List.of(0, 7), List.of(first.get("event").intValue(), first.get("steps").intValue()));
  }

  @Test
  void aSituationIsSoughtInPlaceOfViolations() {
    says(
        "✗ r1 importing /a: 2 steps (shortest)",
        1,
        "fuzz cancel r1 importing /a --events 9999 --random-seed 1");
  }

  @Test
  @Tag("exhaustive")
  void aFaultOfTheNetworkIsDrawnAndReplays() {
    var command = "fuzz handover --protocol sound --network loss ";
    says("RestInv: 2 steps (shortest)", 1, command + "--events 2000 --random-seed 1 --output TMP");
    says("Lose(r0, r1)", 1, command + "--replay TMP/handover-RestInv-no-loss.steps");
  }

  /// A delayed message and the message that overtakes it may be received by events of the same
  /// name.
  @Test
  @Tag("exhaustive")
  void messagesOfOneTypeOvertakeEachOther() {
    says(
        "Delay(r0, r1)",
        1,
        "fuzz bystander --protocol sound --network reorder --events 20000 --random-seed 1");
  }

  @Test
  @Tag("exhaustive")
  void logsAreValid() {
    tern(0, "fuzz client --protocol sound --events 500 --random-seed 1 --log TMP/small");
    says("all allowed by kernel and spec", 0, "validate TMP/small");
    tern(
        0,
        "fuzz --ranks 9 --clients 9 --protocol sound --events 500 --check-every 1 --random-seed 1 --log TMP/large");
    says("500 steps, all allowed by the kernel", 0, "validate TMP/large");
  }

  @Test
  void aLogMayHaveAByteOrderMarkAndCrLf() throws IOException {
    var text = Files.readString(Installation.spec().resolve("findings/unknown-cancel.ndjson"));
    Files.writeString(directory.resolve("log"), "\uFEFF" + text.replace("\n", "\r\n"));
    says("aborts on assertion HandleExportCancelUnknown", 0, "validate TMP/log --kernel-only");
  }

  @Test
  @Tag("exhaustive")
  void partitionsAndSlowNodesAreSchedulers() {
    for (var scheduler : List.of("partitions", "slow-nodes")) {
      says(
          "RestInv: 2 steps",
          1,
          "fuzz handover --protocol sound --network loss --events 2000 --random-seed 1 --scheduler "
              + scheduler);
    }
  }

  @Test
  @Tag("exhaustive")
  void theBenchmarkFailsWhereAFindingIsMissed() {
    says("0 of 1 found", 1, "fuzz --findings early-ack --scheduler uniform --events 100000");
  }

  @Test
  void aJavaClassCanBeFuzzed() throws IOException {
    var command = "fuzz org.example.HourClock --set hours=5 --events 100 --random-seed 1 ";
    says("✗ Early: 1 step (shortest)", 1, command + "--output-dir TMP --log TMP/walk.ndjson");
    assertTrue(
        Files.readString(directory.resolve("HourClock-Early.txt"))
            .contains("✗ Early does not hold after"));
    tern(0, "replay TMP/HourClock-Early.ndjson TMP/walk.ndjson");
    says("✗ hour = 4 and ticked: 1 step (shortest)", 1, command + "'hour = 4 and ticked'");
    says("✗ hour=4: 0 steps (shortest)", 1, command + "hour=4");
  }

  @Test
  void theReportOfAClassListsUncheckedAndUnreachedProperties() {
    var command =
        "fuzz org.example.Lock --set manner=PATIENT --set giving=true --events 50 --random-seed 1 --set clients=";
    says("novel states\nWalks cannot prove liveness: Free\n", 0, command + 2);
    says("Not reached: Taken\n", 2, command + 0);
    says("\"unreached\":[\"Taken\"]", 2, command + "0 --json");
  }

  @Test
  void aClassIsFuzzedWithinItsBoundAndForDeadlock() {
    var command =
        "fuzz org.example.Tickets --events 500 --random-seed 1 --set fair=Serve --set quits=";
    says(
        "Not searched: states beyond the class's bound\nWalks cannot prove liveness: Served\n",
        0,
        command + false);
    says("✗ NoDeadlock does not hold after 3 steps", 1, command + true);
  }
}
