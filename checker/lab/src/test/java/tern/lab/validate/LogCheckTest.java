package tern.lab.validate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.lab.validate.LogCheck.Verdict.EXACT;
import static tern.lab.validate.LogCheck.Verdict.FOLLOWED;
import static tern.lab.validate.LogCheck.Verdict.LOST;
import static tern.lab.validate.RecordedLogs.named;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.binding.Installation;
import tern.support.UserError;

final class LogCheckTest extends LogCheckCase {
  private void assertRefused(String text, RecordedLogs logs) {
    var message =
        String.valueOf(assertThrows(UserError.class, () -> logs.check(directory)).getMessage());
    assertTrue(message.contains(text), message);
  }

  @Test
  @Tag("exhaustive")
  void theStoredRunsAreExactAndConfirmTheEventsOfTheirScenarios() {
    Map.of(
            "nautilus-stop", List.of("ShutdownPass", "PublishStarting", "ShutdownTrimDirfrag"),
            "pacific-kill-import-10", List.of("Halt", "HandleResolve", "HandleCacheRejoinAck"),
            "pacific-kill-export-1", List.of("DispatchExportDir", "Halt"),
            "reef-failures", List.of("HandleExportCancel", "HandleTableQuery"),
            "reef-pins",
                List.of(
                    "PinSubtree",
                    "UnpinSubtree",
                    "SendDentryLink",
                    "HandleDentryLink",
                    "LookUpDirfrag"))
        .forEach((name, events) -> {
          var check = named(name).check(directory);
          assertTrue(check.isExact(), name + check.text());
          assertTrue(check.confirmed().containsAll(events), name + check.confirmed());
          assertEquals(
              name.startsWith("nautilus") ? "seed" : "reef",
              check.json().path("protocol").asString());
        });
  }

  @Test
  void aDiscoverThatWaitsForTheCacheToOpenIsReceivedOnlyThen() {
    var logs = named("pacific-unopened-cache");
    var check = logs.check(directory);
    assertTrue(check.isExact(), check.text().toString());
    assertSays(LOST, "only the kernel sends discover", logs.replace("waiting for root", "waits"));
  }

  @Test
  void aDepartureIsNamedAndEndsTheAcceptedSteps() {
    var json = named("reef-load").check(directory).json();
    assertEquals("followed", json.path("verdict").asString());
    assertEquals(List.of("message-order"), json.path("departures").findValuesAsString("name"));
    assertTrue(json.path("accepted").asInt() < json.path("steps").asInt());
  }

  @Test
  @Tag("exhaustive")
  void aDirectoryThatIsCreatedAmidExportsAndALookUpOfAFileAreDepartures() {
    var json = named("reef-mkdirs").check(directory).json();
    assertEquals("followed", json.path("verdict").asString(), json.toString());
    assertEquals(
        List.of("late-directory", "replica-state"),
        json.path("departures").findValuesAsString("name").stream().distinct().toList());
  }

  @Test
  void anAssertionThatCephAndTheKernelFailInOneStepEndsTheCheck() {
    var check = named("pacific-failures").check(directory);
    assertTrue(check.text().getFirst().startsWith("exact up to the crash at "));
    assertEquals("OpenSnaprealmsRejoinDone", check.json().path("assertion").asString());
  }

  @Test
  void aLockThatANestedExportSharesIsADeparture() {
    assertSays(FOLLOWED, "shared-lock: the export of /src", named("reef-shared-lock"));
  }

  @Test
  void aMessageThatPrecedesQueuedContinuationsIsADeparture() {
    assertSays(FOLLOWED, "step-order: ", named("reef-step-order"));
  }

  @Test
  @Tag("exhaustive")
  void anExportPinThatForbidsTheRestOfASplitIsADeparture() {
    var text = "changed-pin: only the kernel sends export_discover /src to rank 1";
    assertSays(FOLLOWED, text, named("pacific-changed-pin"));
    // Nautilus does not name the directory.
    assertSays(
        FOLLOWED,
        text,
        named("pacific-changed-pin")
            .replace("export_dir Cannot export to .*: (dir is export pinned)", "$1"));
    assertSays(
        LOST,
        "export_discover /src",
        named("pacific-changed-pin").replace(".*dir is export pinned", ""));
  }

  @Test
  @Tag("exhaustive")
  void aReplayInAnotherOrderIsADeparture() {
    assertSays(FOLLOWED, "journal-order: the replay", named("pacific-replay-order"));
  }

  @Test
  void aDifferentNonceIsADeparture() {
    assertSays(
        FOLLOWED,
        "replica-state: ",
        named("reef-kill").replace("(replica_dir added .* /a/b/ .* rep@\\d)\\.1 ", "$1.7 "));
  }

  @Test
  @Tag("exhaustive")
  void aCrashMustBeAtItsKillPointOrIsADeparture() {
    assertSays(EXACT, "Not compared: sessions, caps", named("reef-kill"));
    assertSays(
        FOLLOWED,
        "Rank 0 crashes at ",
        named("reef-kill").replace(".*FAILED.*", "").replace("Aborted", "Segmentation fault"));
    assertSays(
        LOST,
        "does not reach this kill point",
        named("reef-kill").replace("mds_kill_\\w+ != \\d+", "mds_kill_import_at != 10"));
    assertSays(
        FOLLOWED,
        "other-crash",
        named("reef-kill").replace("g_conf\\(\\)->mds_kill_\\w+ != \\d+", "dir"));
  }

  @Test
  void anExportMustBeginInTheStepThatAsksForIt() {
    var logs = named("reef-kill");
    logs.files()
        .values()
        .forEach(lines ->
            lines.stream()
                .filter(it -> it.contains("dispatch_export_dir request"))
                .findFirst()
                .ifPresent(lines::remove));
    assertSays(LOST, "ExportDir(0, /a/b, -1)", logs);
  }

  @Test
  @Tag("exhaustive")
  void logsThatCannotBeCheckedAreRefusedWithTheReason() {
    assertRefused("without debug_ms 1", named("reef-kill").replace(".* 1 -- .*", ""));
    assertRefused("without debug_mds 10", named("reef-kill").replace(".* 10 +mds\\..*", ""));
    assertRefused(
        "an earlier log is missing",
        named("reef-kill").replace("--> up:creating", "--> up:replay"));
    assertRefused(
        "/a is renamed or removed",
        named("reef-kill").replace("(export_frozen \\[dir \\S+) /a/ ", "$1 /x/ "));
    var logs = named("reef-kill");
    logs.files().remove("mds.c.log");
    assertRefused("from the creation of the file system", logs);
  }

  @Test
  void aDirectoryMayHaveAnyName() {
    var check =
        named("reef-kill")
            .replace("/a(?=[/)])", "/ä *")
            .replace("(\\.\\* )a", "$1ä *")
            .check(directory);
    assertTrue(check.isExact(), check.text().toString());
    assertTrue(check.trace().contains("/%C3%A4%20%2A/b"));
  }

  @Test
  void theManualExplainsEveryDeparture() throws IOException {
    var page = Files.readString(Installation.spec().resolveSibling("spec/differences.md"));
    for (var departure : DepartureKind.values()) {
      assertTrue(page.contains("| `" + departure + "` |"), departure.toString());
    }
  }
}
