package tern.ceph.explain.waiting;

import static tern.ceph.explain.waiting.Reports.A;
import static tern.ceph.explain.waiting.Reports.B;
import static tern.ceph.explain.waiting.Reports.C;
import static tern.ceph.explain.waiting.Reports.R0;
import static tern.ceph.explain.waiting.Reports.R1;
import static tern.ceph.explain.waiting.Reports.R2;
import static tern.ceph.explain.waiting.Reports.assertReport;
import static tern.ceph.explain.waiting.Reports.exporting;
import static tern.ceph.explain.waiting.Reports.untilFrozen;
import static tern.ceph.explain.waiting.Reports.untilPrepped;

import org.junit.jupiter.api.Test;
import tern.checker.scenario.Scenario;
import tern.kernel.Event;
import tern.kernel.cluster.Budget.Kind;

/// Checks the printed report on migrations at the end of some scenarios.
final class WaitingTextTest {
  @Test
  void anIdleClusterHasNoWaits() {
    assertReport(
        """
        Waits after the start:
        r0, active, map 1: no waits
        r1, active, map 1: no waits
        Nothing is waiting.
        """,
        Scenario.given("one"));
  }

  @Test
  void aFreezeWaitsForEachPin() {
    assertReport(
        """
        Waits after step 9 (RemoteWaiter):
        r0, active, map 1
          export of /a to r1 (t1), FREEZING, since step 8 (HandleExportDiscoverAck), waits for
            a freeze of /a: a client's request holds an auth pin on /a/b
              ▶ AuthUnpin(r0, /a/b): the client's request at r0 that pins /a/b ends
              ▷ or FindStaleExportFreeze(r0, /a): r0 finds the freeze of /a stale and cancels
            a freeze of /a: a client's request holds the lock of /a/b/c, and so an auth pin on /a/b
              ▶ ReleaseLock(r0, /a/b/c): the client's request at r0 that holds the lock of /a/b/c ends
              ▷ or FindStaleExportFreeze(r0, /a): r0 finds the freeze of /a stale and cancels
        r1, active, map 1
          import of /a from r0 (t1), DISCOVERED, since step 7 (ResumeExportDiscover), waits for
            r0's MExportDirPrep
              ← r0's export of /a to r1, FREEZING, waits for a freeze of /a: a client's request holds an
                auth pin on /a/b
              ▶ AuthUnpin(r0, /a/b): the client's request at r0 that pins /a/b ends
        Every wait can end.
        """,
        untilFrozen(
                exporting("enclosing")
                    .allowing(Kind.PINS, 1)
                    .allowing(Kind.LOCKS, 1)
                    .allowing(Kind.WAITERS, 1)
                    .when(new Event.AuthPin(R0, B))
                    .when(new Event.TakeLock(R0, C)))
            .when(new Event.RemoteWaiter(R0, A)));
  }

  @Test
  void anExportWaitsForABystandersAnswerAboutAScatterLock() {
    assertReport(
        """
        Waits after step 2 (ExportDir):
        r0, active, map 1
          export of /a to r1 (t1), LOCKING, since step 2 (ExportDir), waits for
            the scatter lock of /a, which needs an answer from r2
              ▶ ScatterAcked(r0, /a, r2): r0 gets the answer of r2 about the scatter lock of /a
        r1, active, map 1: no waits
        r2, active, map 1: no waits
        Every wait can end.
        """,
        Scenario.given("bystander")
            .allowing(Kind.EXPORTS, 1)
            .allowing(Kind.SCATTERS, 1)
            .when(new Event.ScatterLock(R0, A, R2))
            .when(new Event.ExportDir(R0, A, R1)));
  }

  @Test
  void anExportWaitsForThePinThatItsLockNeeds() {
    var asking =
        Scenario.given("away")
            .allowing(Kind.EXPORTS, 1)
            .allowing(Kind.LOCKS, 1)
            .when(new Event.TakeLock(R1, A))
            .when(new Event.ExportDir(R1, A, R2));
    assertReport(
        """
        Waits after step 2 (ExportDir):
        r0, active, map 1: no waits
        r1, active, map 1
          export of /a to r2 (t1), LOCKING, since step 2 (ExportDir), waits for
            r0's MMDSExportAuthPinAck for attempt t1
              ▶ HandleExportAuthPin(r0, r1): r0 receives MMDSExportAuthPin t1 (/a) of step 2 from r1
        r2, active, map 1: no waits
        Every wait can end.
        """,
        asking);
    assertReport(
        """
        Waits after step 3 (HandleExportAuthPin):
        r0, active, map 1
          auth pins held for r1's request (t1), since step 3 (HandleExportAuthPin), waits for
            the end of r1's request (t1)
              ← r1's export of /a to r2, LOCKING, waits for r0's MMDSExportAuthPinAck for attempt t1
              ▶ HandleExportAuthPinAck(r1, r0): r1 receives MMDSExportAuthPinAck t1 (/a: yes) of step 3 from
                r0
        r1, active, map 1
          export of /a to r2 (t1), LOCKING, since step 2 (ExportDir), waits for
            r0's MMDSExportAuthPinAck for attempt t1
              ▶ HandleExportAuthPinAck(r1, r0): r1 receives MMDSExportAuthPinAck t1 (/a: yes) of step 3 from
                r0
        r2, active, map 1: no waits
        Every wait can end.
        """,
        asking.when(new Event.HandleExportAuthPin(R0, R1)));
  }

  @Test
  void aFreezeWaitsForTheExportThatPinsTheTree() {
    assertReport(
        """
        Waits after step 7 (HandleExportDiscoverAck):
        r0, active, map 1
          export of /a to r1 (t2), FREEZING, since step 7 (HandleExportDiscoverAck), waits for
            a freeze of /a: its export of /a/b to r2 holds an auth pin on /a
              ← r0's export of /a/b to r2, DISCOVERING, waits for r2's MExportDirDiscoverAck
              ▶ HandleExportDiscover(r2, r0): r2 receives MExportDirDiscover t1 (/a/b) of step 1 from r0
              ▷ or FindStaleExportFreeze(r0, /a/b): r0 finds the freeze of /a/b stale and cancels
          export of /a/b to r2 (t1), DISCOVERING, since step 1 (ExportDir), waits for
            r2's MExportDirDiscoverAck
              ▶ HandleExportDiscover(r2, r0): r2 receives MExportDirDiscover t1 (/a/b) of step 1 from r0
              ▷ or FindStaleExportFreeze(r0, /a/b): r0 finds the freeze of /a/b stale and cancels
        r1, active, map 1
          import of /a from r0 (t2), DISCOVERED, since step 6 (ResumeExportDiscover), waits for
            r0's MExportDirPrep
              ← r0's export of /a to r1, FREEZING, waits for a freeze of /a: its export of /a/b to r2 holds
                an auth pin on /a
              ← r0's export of /a/b to r2, DISCOVERING, waits for r2's MExportDirDiscoverAck
              ▶ HandleExportDiscover(r2, r0): r2 receives MExportDirDiscover t1 (/a/b) of step 1 from r0
        r2, active, map 1: no waits
        Every wait can end.
        """,
        untilFrozen(
            Scenario.given("nestedApart")
                .allowing(Kind.EXPORTS, 2)
                .when(new Event.ExportDir(R0, B, R2))));
  }

  @Test
  void aWarningWaitsForEachBystandersAck() {
    assertReport(
        """
        Waits after step 9 (HandleExportPrepAck):
        r0, active, map 1
          export of /a to r1 (t1), WARNING, since step 9 (HandleExportPrepAck), waits for
            r2's MExportDirNotifyAck for the warning
              ▶ HandleExportNotify(r2, r0): r2 receives MExportDirNotify t1 (/a) of step 9 from r0
        r1, active, map 1
          import of /a from r0 (t1), PREPPED, since step 8 (HandleExportPrep), waits for
            r0's MExportDir
              ← r0's export of /a to r1, WARNING, waits for r2's MExportDirNotifyAck for the warning
              ▶ HandleExportNotify(r2, r0): r2 receives MExportDirNotify t1 (/a) of step 9 from r0
        r2, active, map 1: no waits
        Every wait can end.
        """,
        untilPrepped(exporting("bystander")).when(new Event.HandleExportPrepAck(R0, R1)));
  }

  @Test
  void theTreeWaitsForTheJournalOfTheImporter() {
    assertReport(
        """
        Waits after step 12 (HandleExportDir):
        r0, active, map 1
          export of /a to r1 (t1), EXPORTING, since step 10 (ExportGoSynced), waits for
            r1's MExportDirAck
              ← r1's import of /a from r0, LOGGINGSTART, waits for its EImportStart to be durable
              ← EImportStart /a is behind other entries in the journal
              ▶ JournalSafe(r1): ESubtreeMap becomes durable at r1
        r1, active, map 1
          import of /a from r0 (t1), LOGGINGSTART, since step 12 (HandleExportDir), waits for
            its EImportStart to be durable
              ← EImportStart /a is behind other entries in the journal
              ▶ JournalSafe(r1): ESubtreeMap becomes durable at r1
        Every wait can end.
        """,
        untilPrepped(exporting("one").allowing(Kind.SEGMENTS, 1))
            .when(new Event.HandleExportPrepAck(R0, R1))
            .when(new Event.ExportGoSynced(R0))
            .when(new Event.StartSegment(R1))
            .when(new Event.HandleExportDir(R1, R0)));
  }

  @Test
  void aBoundWaitsForItsSubtreeToUnfreeze() {
    assertReport(
        """
        Waits after step 15 (HandleDiscover):
        r0, active, map 1
          export of /a to r1 (t1), PREPPING, since step 11 (ExportFrozen), waits for
            r1's MExportDirPrepAck
              ← r1's import of /a from r0, PREPPING, waits for a replica of /a/b
              ← r2's reply to r1 waits for /a/b to unfreeze
              ← r2's export of /a/b to r0, PREPPING, waits for r0's MExportDirPrepAck
              ▶ HandleExportPrep(r0, r2): r0 receives MExportDirPrep t1 (/a/b) of step 4 from r2
          import of /a/b from r2 (t1), DISCOVERED, since step 2 (HandleExportDiscover), waits for
            r2's MExportDirPrep
              ▶ HandleExportPrep(r0, r2): r0 receives MExportDirPrep t1 (/a/b) of step 4 from r2
        r1, active, map 1
          import of /a from r0 (t1), PREPPING, since step 12 (HandleExportPrep), waits for
            a replica of /a/b
              ← r2's reply to r1 waits for /a/b to unfreeze
              ← r2's export of /a/b to r0, PREPPING, waits for r0's MExportDirPrepAck
              ▶ HandleExportPrep(r0, r2): r0 receives MExportDirPrep t1 (/a/b) of step 4 from r2
        r2, active, map 1
          export of /a/b to r0 (t1), PREPPING, since step 4 (ExportFrozen), waits for
            r0's MExportDirPrepAck
              ▶ HandleExportPrep(r0, r2): r0 receives MExportDirPrep t1 (/a/b) of step 4 from r2
          parked request at /a/b, RetryDiscover, since step 15 (HandleDiscover), waits for
            /a/b to unfreeze
              ← r2's export of /a/b to r0, PREPPING, waits for r0's MExportDirPrepAck
              ▶ HandleExportPrep(r0, r2): r0 receives MExportDirPrep t1 (/a/b) of step 4 from r2
        Every wait can end.
        """,
        untilPrepped(
                Scenario.given("boundMoves")
                    .allowing(Kind.EXPORTS, 2)
                    .when(new Event.ExportDir(R2, B, R0))
                    .when(new Event.HandleExportDiscover(R0, R2))
                    .when(new Event.HandleExportDiscoverAck(R2, R0))
                    .when(new Event.ExportFrozen(R2)))
            .when(new Event.HandleDiscover(R0, R1))
            .when(new Event.HandleDiscoverReply(R1, R0))
            .when(new Event.HandleDiscover(R2, R1)));
  }

  @Test
  void anExpireWaitsForTheEndOfTheMigration() {
    assertReport(
        """
        Waits after step 12 (HandleCacheExpire):
        r0, active, map 1
          export of /a to r1 (t1), WARNING, since step 9 (HandleExportPrepAck), waits for
            r2's MExportDirNotifyAck for the warning
              ▶ HandleExportNotifyAck(r0, r2): r0 receives MExportDirNotifyAck t1 (/a) of step 10 from r2
        r1, active, map 1
          import of /a from r0 (t1), PREPPED, since step 8 (HandleExportPrep), waits for
            r0's MExportDir
              ← r0's export of /a to r1, WARNING, waits for r2's MExportDirNotifyAck for the warning
              ▶ HandleExportNotifyAck(r0, r2): r0 receives MExportDirNotifyAck t1 (/a) of step 10 from r2
          deferred handling of cache expires for /a, since step 12 (HandleCacheExpire), waits for
            the end of the migration
              ← r1's import of /a from r0, PREPPED, waits for r0's MExportDir
              ← r0's export of /a to r1, WARNING, waits for r2's MExportDirNotifyAck for the warning
              ▶ HandleExportNotifyAck(r0, r2): r0 receives MExportDirNotifyAck t1 (/a) of step 10 from r2
        r2, active, map 1: no waits
        Every wait can end.
        """,
        untilPrepped(exporting("bystander").allowing(Kind.TRIMS, 1))
            .when(new Event.HandleExportPrepAck(R0, R1))
            .when(new Event.HandleExportNotify(R2, R0))
            .when(new Event.TrimDirfrag(R2, A))
            .when(new Event.HandleCacheExpire(R1, R2)));
  }
}
