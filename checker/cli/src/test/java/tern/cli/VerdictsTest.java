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
import tern.binding.Installation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests that a verdict claims no more than its run has established.
class VerdictsTest {
  @TempDir private Path directory;

  /// Returns the output of a command without its line breaks, and asserts the exit code.
  private String text(int status, String command) {
    return MainTest.tern(status, command, directory).out().replaceAll("\\s+", " ");
  }

  private JsonNode established(int status, String command) {
    return JsonMapper.shared().readTree(text(status, command + " --json")).get("established");
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  @Test
  void checkStatesItsSideItsBoundsItsAbortsAndItsExemptions() {
    var out = MainTest.tern(0, "check cancel --kernel-only", directory).out();
    assertEquals(
        """
        Only the Java code was checked, and not the TLA+ spec.

        guarantee       seed (Ceph 14)  sound (with Tern's repairs)
        one owner       holds           holds
        no lost update  holds           holds
        no abort        fails           holds
        no hang         fails           holds

        violation in seed          breaks    steps  repair
        HandleExportCancelUnknown  no abort      7  IgnoreUnknownCancel
        StoppedReplicasInv         no hang       8  DropStoppedReplicas
        ShutdownPassMigration      no abort     10  AwaitMigrations

        Bounds: 2 ranks, 2 directories, 1 export, 1 stop, 2 competing requests; no client, no crash.
        Not checked: liveness, steps after an abort. Some waits do not count as hangs; --verbose has the
          details.
        For a diagram: checker/tern find cancel --protocol seed 'any aborted on HandleExportCancelUnknown'
        """,
        out.substring(out.indexOf("Only the Java code")));
    var verbose = text(0, "check cancel --kernel-only --verbose");
    assertContains("at most 1 requested export, 1 lock taken, 1 remote waiter, 1 stop;", verbose);
    assertContains("An abort ends some traces early", verbose);
    assertContains("To check liveness: checker/tern liveness cancel --protocol sound", verbose);
    assertContains("Not counted as a hang: a freeze that can time out; a stop that", verbose);
    assertContains("2 cases as expected: the counts and 3 known violations are", verbose);
  }

  @Test
  void aBriefDiagramDescribesARepairInOneSentence() {
    var find = "find cancel 'StoppedReplicasInv fails'";
    assertTrue(text(0, find).endsWith("of that rank may be lost. "));
    assertContains("may be lost. An importer takes over", text(0, find + " --verbose"));
  }

  @Test
  void checkCountsTheCasesOfSeveralModels() {
    var text = text(0, "check client drain --protocol sound --kernel-only");
    assertContains("2 cases as expected", text);
  }

  @Test
  void checkListsCasesAndViolationsInTheOrderOfItsArguments() {
    var text = text(0, "check stopping-recovers client --protocol reef --kernel-only");
    assertTrue(text.matches(".* result stopping-recovers reef .* client reef .*"), text);
    assertContains("guarantee reef (Ceph 18) one owner holds", text);
    assertContains("model violation in reef breaks steps repair stopping-recovers Stopped", text);
    assertContains("1 failure, 1 standby that takes over; no client. Bounds of client:", text);
  }

  @Test
  void theJsonHasTheStatusOfEachPropertyAndGuarantee() {
    var complete = established(0, "explore client --protocol sound");
    assertEquals(
        """
        {"ranks":2,"directories":2,"clients":1,"budgets":{"MaxExports":1},"killPoints":[],"networkFaults":0}\
        """,
        complete.get("bounds").toString());
    assertEquals(
        """
        {"one owner":"holds","no lost update":"holds","no abort":"holds","no hang":"exempted"}\
        """,
        complete.get("guarantees").toString());
    assertEquals("left out", complete.at("/properties/ExportEndsProp").asString());
    assertEquals("except for a freeze that can time out", complete.at("/notes/RestInv").asString());
    var stopped = established(2, "explore client --max-states 5");
    assertEquals("sampled", stopped.at("/guarantees/one owner").asString());
    var seeking = established(0, "fuzz client 'r1 aborted' --events 50");
    assertEquals("left out", seeking.at("/guarantees/one owner").asString());
  }

  @Test
  @Tag("exhaustive")
  void theBoundsIncludeFaultsThatSpendNoBudget() {
    var respawning = "drain --protocol sound --set MaxErrors=1";
    assertContains("the crash of a read-only rank", text(0, "explore " + respawning));
    assertContains("1 failure", text(0, "find " + respawning + " 'r1 is halted' --fewest-faults"));
    assertContains("any number of renames", text(0, "explore renamed --protocol sound"));
    assertContains(
        "1 network fault (loss)",
        text(1, "fuzz client --protocol sound --network loss --events 500 --random-seed 1"));
  }

  @Test
  void findDecidesOnlyThePropertiesThatItHasEvaluatedInEveryState() {
    var goal = "'SingleOwnerInv fails or not AuditInv holds or r1 owns /a and CapsInv fails'";
    var statuses = established(1, "find client " + goal).get("properties");
    assertEquals("holds", statuses.get("SingleOwnerInv").asString());
    assertEquals("holds", statuses.get("AuditInv").asString());
    assertEquals("left out", statuses.get("CapsInv").asString());
    var found = established(0, "find cancel 'SingleOwnerInv fails or StoppedReplicasInv fails'");
    assertEquals("violated", found.at("/properties/StoppedReplicasInv").asString());
    assertEquals("left out", found.at("/properties/SingleOwnerInv").asString());
  }

  @Test
  void diffStatesTheBoundsOfBothVariants() {
    assertContains(
        "crash of a read-only rank", text(1, "diff readonly sound seed --set MaxStops=1"));
  }

  @Test
  void aTraceWithTheFewestFaultsIsATraceOfTheModel() {
    var model = " client-dies --set MaxStandbys=1 ";
    text(0, "find" + model + "'r0 is halted' --fewest-faults --format itf --output TMP/few.json");
    assertContains("all allowed", text(0, "replay TMP/few.json --model" + model));
  }

  @Test
  void killpointsMentionsAnAbortBeforeTheCrashes() {
    var command = "killpoints --model renamed --set MaxStandbys=1 --exporter 0 --importer 7";
    assertContains("An abort ends some traces early", text(0, command));
  }

  @Test
  @Tag("exhaustive")
  void aViolationThatIsNotShrunkStillCounts() {
    var command = "fuzz restarts-twice --until first --random-seed 2 --events 20000";
    assertContains(
        "Also met, but not shrunk: HandleMdsMapStopping, StoppedReplicasInv", text(1, command));
    assertEquals(
        "violated", established(1, command).at("/properties/StoppedReplicasInv").asString());
  }

  @Test
  void replayNamesAViolatedBuiltInPropertyAndAFailedAssertion() throws IOException {
    var findings = Installation.spec().resolve("findings");
    write("stopped.ndjson", Files.readString(findings.resolve("stopped-replica.ndjson")));
    write("cancel.ndjson", Files.readString(findings.resolve("unknown-cancel.ndjson")));
    assertContains("✗ StoppedReplicasInv is violated after", text(0, "replay TMP/stopped.ndjson"));
    assertContains(
        "✗ NoAssertionInv is violated after step 7, by the assertion HandleExportCancelUnknown.",
        text(0, "replay TMP/cancel.ndjson"));
    var statuses = established(0, "replay TMP/stopped.ndjson").get("properties");
    assertEquals("violated", statuses.get("StoppedReplicasInv").asString());
    assertEquals("left out", statuses.get("SingleOwnerInv").asString());
  }

  @Test
  void aTraceOfTheCurrentRevisionHasAllRepairsOfSound() throws IOException {
    var trace = Files.readString(Installation.spec().resolve("findings/stopped-replica.ndjson"));
    write(
        "sound.ndjson",
        trace.replace("\"seed\"", "\"sound\"").replaceFirst("\"revision\":\\d", "\"revision\":4"));
    text(2, "replay TMP/sound.ndjson");
  }

  @Test
  @Tag("exhaustive")
  void aSpecificationOfTheFileIsNeverReplacedInSilence() throws IOException {
    var model = " CONSTANTS Shape = \"client\" MaxExports = 1 PROPERTY ExportEndsProp";
    write("Unfair.cfg", "SPECIFICATION WithoutChannels" + model);
    assertContains("without fair channels", text(1, "liveness TMP/Unfair.cfg"));
    write("Own.tla", "---- MODULE Own ----\nEXTENDS Migration\nFairSpec == Spec\n====");
    write("Own.cfg", "SPECIFICATION FairSpec" + model);
    var refusal = MainTest.tern(2, "check TMP/Own.cfg", directory).err();
    assertContains("FairSpec has different definitions", refusal);
  }

  @Test
  void aModelThatAsksForDeadlocksIsRefusedButItsTracesOpen() throws IOException {
    var model = "SPECIFICATION Spec\nCONSTANTS Shape = \"one\" MaxExports = 1\n";
    write("Ends.cfg", model);
    text(0, "find TMP/Ends.cfg \"r0 exporting /a\" --trace TMP/t.ndjson");
    write("Ends.cfg", model + "CHECK_DEADLOCK TRUE");
    var refusal = MainTest.tern(2, "explore TMP/Ends.cfg", directory).err();
    assertContains("Ends.cfg:3: every behaviour of a model of Ceph ends", refusal);
    assertContains("1 step", text(0, "replay TMP/t.ndjson"));
  }

  @Test
  void validateFailsOnAViolationUnlessTheHeaderNamesIt() throws IOException {
    for (var finding : List.of("stopped-replica", "unknown-cancel")) {
      var trace = Files.readString(Installation.spec().resolve("findings/" + finding + ".ndjson"));
      write("named.ndjson", trace);
      write("unnamed.ndjson", trace.replaceFirst(",\"violates\":\"\\w+\"", ""));
      assertContains("✗", text(0, "validate TMP/named.ndjson --kernel-only"));
      assertContains("✗", text(1, "validate TMP/unnamed.ndjson --kernel-only"));
    }
  }

  @Test
  void aPropertyThatTheFuzzerNeverEvaluatedIsLeftOut() {
    var established = established(0, "fuzz --ranks 3 --directories 8 --events 300 --random-seed 1");
    assertEquals("left out", established.at("/properties/OwnershipProp").asString());
    assertEquals("sampled", established.at("/properties/SingleOwnerInv").asString());
  }

  @Test
  void theKindsOfStepThatExplainNamesAreAccepted() {
    assertContains(
        "without fair channels, requests", text(1, "liveness client --without channels,requests"));
  }

  @Test
  @Tag("exhaustive")
  void aViolationOutranksTheEndOfTheTime() {
    var large = "--set MaxExports=99 --set MaxPins=40 --set MaxLocks=20 --time 4s";
    assertContains("out of time", text(1, "check cancel --kernel-only --protocol seed " + large));
    assertContains("VIOLATED", text(1, "liveness session-race attempts-large --time 5s"));
  }

  @Test
  @Tag("exhaustive")
  void conformReportsABuiltInInvariantThatTheFileNames() throws IOException {
    var model = Files.readString(Installation.models().resolve("renamed.cfg"));
    write("Named.cfg", model + "INVARIANT NoAssertionInv");
    assertContains(", in 5 steps", text(1, "conform TMP/Named.cfg"));
  }

  @Test
  void adviceKeepsTheOptions() {
    assertContains(
        "tern liveness client --protocol sound --set MaxFailures=1 ",
        text(0, "check client --protocol sound --set MaxFailures=1 --kernel-only --verbose"));
  }

  @Test
  void aRepairThatLeavesTheTraceIsNotNamedAlone() {
    assertContains(
        "RestInv no hang 13 FinishEmptyResolve",
        text(0, "check stopping-recovers --protocol reef --kernel-only"));
    assertContains("only together with ReleaseSessions", text(0, "findings ignored-close"));
  }

  @Test
  void diffNamesTheVariantsInForce() throws IOException {
    write("Reef.cfg", "SPECIFICATION Spec CONSTANTS Reef = TRUE Shape = \"one\" MaxStops = 1");
    var text = text(0, "diff TMP/Reef.cfg seed reef");
    assertContains("equal under reef and reef", text);
    assertContains("compares a variant with itself", text);
  }

  @Test
  void livenessStatesTheExemptionOfAStop() {
    var text = text(0, "liveness drain --protocol sound --set MaxDrains=0 --set MaxExports=0");
    assertContains("Each one ends, except for a stop that needs more exports than allowed.", text);
    assertContains("ExportEndsProp holds None begins in this model.", text);
  }

  @Test
  void aLargeModelSaysThatTlcDidNotRun() {
    var command = "check client-late --protocol sound --set MaxExports=0 --set MaxFailures=0";
    assertContains("not the TLA+ spec: the manifest marks the model as large", text(0, command));
    assertEquals("[\"kernel\"]", established(0, command).get("sides").toString());
  }

  @Test
  void noLostUpdateNeedsOneOwner() {
    var text = text(0, "check recovers-again --protocol seed --kernel-only");
    assertContains("one owner fails no lost update fails", text);
    assertContains("DurableOwnerInv one owner", text);
  }

  @Test
  @Tag("exhaustive")
  void aCounterexampleToLivenessIsDrawnAndWithholdsNoHang() throws IOException {
    write(
        "Race.cfg",
        "SPECIFICATION FairSpec CONSTANTS Shape = \"clientRace\" MaxExports = 1 PROPERTY ExportEndsProp");
    var text = text(1, "check TMP/Race.cfg --protocol sound");
    assertContains("from here on, nothing more happens. ✗ ExportEndsProp is violated.", text);
    assertContains(
        "not established (because of ExportEndsProp)", text.substring(text.indexOf("no hang")));
    assertFalse(text.contains("\"no abort\", \"no hang\""), text);
  }

  @Test
  @Tag("exhaustive")
  void fuzzingAClusterChecksEveryWalk() {
    var text =
        text(
            1,
            "fuzz --ranks 3 --directories 8 --clients 3 --steps 2000 --check-every 1 --set MaxStops=1 --set MaxDrains=3 --random-seed 4 --events 7000");
    assertContains("✗ StoppedReplicasInv", text);
    assertContains("at the end of 4 of 4 walks", text);
  }

  @Test
  @Tag("exhaustive")
  void fuzzingALargeClusterSaysHowManyWalksItChecked() {
    var text =
        text(
            0,
            "fuzz --ranks 4 --directories 2100 --steps 20 --events 600 --random-seed 1 --protocol sound");
    assertTrue(text.matches(".* at the end of 2 of \\d+ walks.*"), text);
  }
}
