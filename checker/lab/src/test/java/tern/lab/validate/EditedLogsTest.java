package tern.lab.validate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.lab.validate.LogCheck.Verdict.EXACT;
import static tern.lab.validate.LogCheck.Verdict.FOLLOWED;
import static tern.lab.validate.LogCheck.Verdict.LOST;
import static tern.lab.validate.RecordedLogs.named;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.lab.log.Logs;
import tern.support.UserError;

/// Makes one change to an exact log for each comparison. Most tests edit the run `reef-kill`. Its
/// daemons `a`, `b` and `c` hold the ranks 0, 1 and 2. Rank 0 exports `/a/b` to rank 2, and dies at
/// a kill point as it exports `/a` to rank 1. The daemon `d` then replays its journal.
final class EditedLogsTest extends LogCheckCase {
  /// The condition in the line `FAILED ceph_assert(...)` of the kill point in `reef-kill`.
  private static final String KILL_CONDITION = "g_conf()->mds_kill_export_at != 7";

  /// A run in which the kill point is the C library's `assert`, which only this stack shows:
  ///
  /// ```
  /// 4: abort()
  /// 5: /lib/x86_64-linux-gnu/libc.so.6(+0x26395)
  /// 6: /lib/x86_64-linux-gnu/libc.so.6(+0x34ec2)
  /// 7: (Migrator::import_notify_abort(CDir*, ...
  /// ```
  private static final String PLAIN_ASSERT_RUN = "pacific-kill-import-10";

  /// The start of a line of the daemon `c` that comes seconds after the end of `reef-kill`.
  private static final String LATER = "2026-12-26T18:58:52.000+0000 7f9f7a14f6c0  1 mds.c ";

  // The inode numbers of `/a` and `/a/b` in `reef-kill`
  private static final String INO_OF_A = "0x10000000000";
  private static final String INO_OF_B = "0x10000000001";

  private static final String REPLICA_OF_B =
      "[dir " + INO_OF_B + " /a/b/ [2,head] rep@0.1 state=0 f() n() | 0x1]";

  /// The millisecond in which rank 2 handles an expire from rank 1.
  private static final String TIME_OF_EXPIRE = "T18:58:48.198";

  private static List<String> lines(RecordedLogs logs, String daemon) {
    return requireNonNull(logs.files().get("mds." + daemon + ".log"));
  }

  /// Returns the run `reef-kill` with a change to each line of one daemon.
  private static RecordedLogs edit(String daemon, UnaryOperator<String> change) {
    var logs = named("reef-kill");
    lines(logs, daemon).replaceAll(change);
    return logs;
  }

  private void assertIsNoKillPoint(RecordedLogs logs) {
    assertSays(FOLLOWED, DepartureKind.OTHER_CRASH.toString(), logs);
  }

  @Test
  @Tag("exhaustive")
  void aSessionFlushByAnotherThreadIsNoPartOfAnExport() {
    var flush = "^(\\S+ (\\w+)  1 -- .* --> .* client_session\\(flushmsg seq 17\\).*)";
    var logs = named("reef-load");
    var lines = lines(logs, "a");
    var line = lines.stream().filter(it -> it.matches(flush)).findFirst().orElseThrow();
    var thread = line.replaceFirst(flush, "$2");

    lines.add(lines.indexOf(line), line.replace(thread, "7f0000000001"));

    assertEquals(named("reef-load").check(directory).verdict(), logs.check(directory).verdict());
  }

  @Test
  @Tag("exhaustive")
  void anAbortWithoutAConditionIsNoKillPointInReef() {
    assertIsNoKillPoint(named("reef-kill").blankLinesWith("FAILED"));
    assertIsNoKillPoint(named(PLAIN_ASSERT_RUN).replaceText("16.2.15", "18.2.7"));
  }

  @Test
  @Tag("exhaustive")
  void anAbortInAFunctionWithoutAReachedKillPointIsNoKillPoint() {
    for (var function : List.of("Migrator::audit", "Migrator::handle_export_dir")) {
      assertIsNoKillPoint(
          named(PLAIN_ASSERT_RUN).replaceText("Migrator::import_notify_abort", function));
    }
  }

  @Test
  @Tag("exhaustive")
  void anExceptionInTheFunctionOfAKillPointIsNoKillPoint() {
    assertIsNoKillPoint(
        named(PLAIN_ASSERT_RUN)
            .replaceText(
                "/lib/x86_64-linux-gnu/libc.so.6(+0x34ec2)",
                "(std::__throw_out_of_range(char)+0x1)"));
  }

  /// Returns the crash of the first incarnation.

  private CrashMatcher death(RecordedLogs logs) {
    var _ = logs.check(directory);
    try (var files = Logs.open(List.of(directory), _ -> {})) {
      var first = new Recording(files).incarnations.getFirst();
      return CrashMatcher.of(requireNonNull(first.crash), first.crashReport);
    }
  }

  @Test
  @Tag("exhaustive")
  void aCrashMatchesOnlyTheAssertionsOfItsFunction() {
    var assertion = Assertion.ExportGoSyncedRoot;
    var failed = death(named("reef-kill").replaceText(KILL_CONDITION, "frozen"));
    assertTrue(failed.isFailureOf(assertion));
    assertFalse(failed.isFailureOf(Assertion.ExportFrozenRoot));
    assertFalse(failed.isFailureOf(Assertion.IsStaleMessageAddress));
    assertFalse(death(named("reef-kill")).isFailureOf(assertion));
    var segfault =
        named("reef-kill")
            .blankLinesWith("FAILED", "In function", "__ceph_assert_fail")
            .replaceText("Aborted", "Segmentation fault");
    assertFalse(death(segfault).isFailureOf(assertion));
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
  void aReplicaThatOnlyTheKernelGetsIsADeparture() {
    // Hides the lines in which rank 2 gets the root once it has a modification time.
    var gainOfRoot = "replica_dir added \\[dir 0x1 / (.* m2026)";
    assertSays(
        FOLLOWED,
        "only the kernel gets a replica of the dirfrag /",
        edit("c", it -> it.replaceFirst(gainOfRoot, "skips [dir 0x1 / $1")));
  }

  @Test
  void aReplicaThatOnlyCephGetsIsADeparture() {
    var logs = named("reef-kill");
    insert(logs, "replica_dir added [dir 0x1 / ", "decode_replica_dir added " + REPLICA_OF_B);
    assertSays(FOLLOWED, "only Ceph gets a replica of the dirfrag /a/b", logs);
  }

  @Test
  void aTrimOfAReplicaThatTheKernelLacksIsADeparture() {
    var logs = named("reef-kill");
    insert(logs, "remove_subtree [dir 0x1 / ", "remove_subtree " + REPLICA_OF_B);
    assertSays(FOLLOWED, "Ceph trims /a/b, which the kernel does not hold", logs);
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
        LOST,
        "the subtree map after this line is {/=2,-2} in Ceph",
        edit("b", it -> it.contains("[dir 0x1 / ") ? it.replace("dir_auth=0", "dir_auth=2") : it));
  }

  @Test
  void aRankThatFailsLaterMustStillHandleItsMessages() {
    var logs = named("reef-kill");
    var lines = lines(logs, "c");
    lines.addAll(List.of(LATER + "Updating MDS map to version 99 from mon.0", LATER + "respawn!"));
    assertSays(EXACT, "", logs);
    assertTrue(lines.removeIf(it -> it.matches(".* <== mds\\.1 .* cache_expire .*")));
    lines.replaceAll(it -> it.contains(TIME_OF_EXPIRE) ? "" : it);
    assertSays(FOLLOWED, "undelivered", logs);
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
        LOST,
        "has [EExport /a], but the kernel's journal has [EExport /a/b]",
        named("reef-kill").replaceText("EExport.replay " + INO_OF_B, "EExport.replay " + INO_OF_A));
    assertSays(
        LOST,
        "EImportFinish(failure) /a/d",
        named("reef-failures").replace("(EImportFinish.replay \\w+) success=1", "$1 success=0"));
  }

  @Test
  void anUnknownOrMixedReleaseHasAWarning() {
    assertFalse(named("reef-kill").check(directory).json().has("warning"));
    assertSays(EXACT, "Tern knows only", named("reef-kill").replaceText("18.2.7", "19.2.1"));
    assertTrue(
        edit("c", it -> it.replace("18.2.7", "16.2.15")).check(directory).json().has("warning"));
  }

  @Test
  void aMessageThatCannotBeReadIsReportedWithItsLine() {
    for (var arrow : List.of("-->", "<==")) {
      // Cuts each line such as `--> ADDRESS -- export_ack(0x10000000000) ...` after the `0x`.
      assertSays(
          LOST,
          "cut off or in an unknown format",
          edit("b", it -> it.replaceFirst("( " + arrow + " .* export_\\w+\\(0x).*", "$1")));
    }
  }

  @Test
  void aNumberThatIsTooLargeIsReportedWithItsLine() {
    assertSays(
        LOST, "is too large", named("reef-kill").replaceText("auth{2=1", "auth{2=99999999999"));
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
