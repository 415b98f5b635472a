package tern.checker.lab.validate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.checker.lab.validate.RecordedLogs.named;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.lab.log.Logs;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.tla.UserError;

/// Makes one change to an exact log for each comparison.
final class EditedLogsTest extends LogCheckCase {
  private static final String PACIFIC = "pacific-kill-import-10";
  private static final String LATER = "2026-12-26T18:58:52.000+0000 7f9f7a14f6c0  1 mds.c ";

  private static List<String> lines(RecordedLogs logs, String daemon) {
    return requireNonNull(logs.files().get("mds." + daemon + ".log"));
  }

  /// Returns the run `reef-kill` with a change to each line of one daemon.
  private static RecordedLogs edit(String daemon, UnaryOperator<String> change) {
    var logs = named("reef-kill");
    lines(logs, daemon).replaceAll(change);
    return logs;
  }

  @Test
  @Tag("exhaustive")
  void anAbortWithoutAConditionIsAKillPointOnlyWhereAnOldReleaseHasOne() {
    assertSays("followed", "other-crash", named("reef-kill").replace(".*FAILED.*", ""));
    assertSays("followed", "other-crash", named(PACIFIC).replace("16\\.2\\.15", "18.2.7"));
    for (var function : List.of("audit", "handle_export_dir")) {
      assertSays(
          "followed",
          "other-crash",
          named(PACIFIC).replace("Migrator::import_notify_abort", "Migrator::" + function));
    }
    assertSays(
        "followed",
        "other-crash",
        named(PACIFIC).replace("/\\S+\\(\\+0x34ec2\\)", "(std::__throw_out_of_range(char)+0x1)"));
  }

  private CrashMatcher death(RecordedLogs logs) {
    var _ = logs.check(directory);
    try (var files = Logs.open(List.of(directory), _ -> {})) {
      var first = new Recording(files).incarnations.getFirst();
      return CrashMatcher.of(requireNonNull(first.crash), first.report);
    }
  }

  @Test
  @Tag("exhaustive")
  void aCrashMatchesOnlyTheAssertionsOfItsFunction() {
    var assertion = Assertion.ExportGoSyncedRoot;
    var failed = death(named("reef-kill").replace("g_conf\\(\\)->mds_kill_\\w+ != 7", "frozen"));
    assertTrue(failed.fails(assertion));
    assertFalse(failed.fails(Assertion.ExportFrozenRoot));
    assertFalse(failed.fails(Assertion.IsStaleMessageAddress));
    assertFalse(death(named("reef-kill")).fails(assertion));
    var segfault =
        named("reef-kill")
            .replace(".*(FAILED|In function|__ceph_assert_fail).*", "")
            .replace("Aborted", "Segmentation fault");
    assertFalse(death(segfault).fails(assertion));
  }

  @Test
  void anInferredStepIsNotConfirmed() {
    var check = named("reef-failures").check(directory);
    var taken = check.events().map(it -> it.getClass().getSimpleName());
    for (var kind : List.of("PublishTarget", "AuthUnpin", "ScatterAcked")) {
      assertTrue(taken.contains(kind), kind);
      assertFalse(check.confirmed().contains(kind), kind);
    }
  }

  @Test
  void theDirfragsThatARankGainsAndDropsAreCompared() {
    var root = "replica_dir added \\[dir 0x1 / (.* m2026)";
    assertSays(
        "followed",
        "only the kernel gets a replica of the dirfrag /",
        edit("c", it -> it.replaceFirst(root, "skips [dir 0x1 / $1")));
    var other = "[dir 0x10000000001 /a/b/ [2,head] rep@0.1 state=0 f() n() | 0x1]";
    var gains = named("reef-kill");
    insert(gains, "replica_dir added [dir 0x1 / ", "decode_replica_dir added " + other);
    assertSays("followed", "only Ceph gets a replica of the dirfrag /a/b", gains);
    var drops = named("reef-kill");
    insert(drops, "remove_subtree [dir 0x1 / ", "remove_subtree " + other);
    assertSays("followed", "Ceph trims /a/b, which the kernel does not hold", drops);
  }

  /// Adds a line of the cache to rank 1's log, after the first line that has some text.
  private static void insert(RecordedLogs logs, String after, String text) {
    var lines = lines(logs, "b");
    var line = lines.stream().filter(it -> it.contains(after)).findFirst().orElseThrow();
    lines.add(lines.indexOf(line) + 1, line.replaceFirst("(\\.cache ).*", "$1") + text);
  }

  @Test
  void anOwnerThatOneLogChangesThroughoutDiffersFromTheKernel() {
    assertSays(
        "lost",
        "the subtree map after this line is {/=2,-2} in Ceph",
        edit("b", it -> it.contains("[dir 0x1 / ") ? it.replace("dir_auth=0", "dir_auth=2") : it));
  }

  @Test
  void aRankThatFailsLaterMustStillHandleItsMessages() {
    var logs = named("reef-kill");
    var lines = lines(logs, "c");
    lines.addAll(List.of(LATER + "Updating MDS map to version 99 from mon.0", LATER + "respawn!"));
    assertSays("exact", "", logs);
    assertTrue(lines.removeIf(it -> it.matches(".* <== mds\\.1 .* cache_expire .*")));
    lines.replaceAll(it -> it.contains("T18:58:48.198") ? "" : it);
    assertSays("followed", "undelivered", logs);
  }

  @Test
  void aLogThatEndsAsAMapArrivesShowsNoFailure() {
    var logs = named("reef-kill");
    lines(logs, "c").add(LATER + "Updating MDS map to version 99 from mon.0");
    assertEquals(1, logs.check(directory).events().count(Event.Halt.class::isInstance));
  }

  @Test
  void theReplayedJournalIsCompared() {
    assertSays(
        "lost",
        "has [EExport /a], but the kernel's journal has [EExport /a/b]",
        named("reef-kill").replace("(EExport.replay 0x1000000000)1", "$10"));
    assertSays(
        "lost",
        "EImportFinish(failure) /a/d",
        named("reef-failures").replace("(EImportFinish.replay \\w+) success=1", "$1 success=0"));
  }

  @Test
  void anUnknownOrMixedReleaseHasAWarning() {
    assertFalse(named("reef-kill").check(directory).json().has("warning"));
    assertSays("exact", "Tern knows only", named("reef-kill").replace("18\\.2\\.7", "19.2.1"));
    assertTrue(
        edit("c", it -> it.replace("18.2.7", "16.2.15")).check(directory).json().has("warning"));
  }

  @Test
  void aMessageThatCannotBeReadIsReportedWithItsLine() {
    for (var arrow : List.of("-->", "<==")) {
      assertSays(
          "lost",
          "cut off or in an unknown format",
          edit("b", it -> it.replaceFirst("( " + arrow + " .* export_\\w+\\(0x).*", "$1")));
    }
  }

  @Test
  void aNumberThatIsTooLargeIsReportedWithItsLine() {
    assertSays(
        "lost", "is too large", named("reef-kill").replace("auth\\{2=1", "auth{2=99999999999"));
  }

  @Test
  void aDirectoryThatIsMadeAgainIsRefused() {
    var logs = named("reef-kill");
    insert(
        logs,
        "remove_subtree [dir 0x1 / ",
        "open [dir 0x10000000099 /a/ [2,head] auth state=0 0x1]");
    var error = assertThrows(UserError.class, () -> logs.check(directory));
    assertTrue(String.valueOf(error.getMessage()).contains("/a is renamed or removed"));
  }
}
