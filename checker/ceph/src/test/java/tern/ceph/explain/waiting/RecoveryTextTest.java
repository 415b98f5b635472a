package tern.ceph.explain.waiting;

import static tern.ceph.explain.waiting.Reports.A;
import static tern.ceph.explain.waiting.Reports.R0;
import static tern.ceph.explain.waiting.Reports.R1;
import static tern.ceph.explain.waiting.Reports.R2;
import static tern.ceph.explain.waiting.Reports.assertReport;
import static tern.ceph.explain.waiting.Reports.exporting;
import static tern.ceph.explain.waiting.Reports.recovering;
import static tern.ceph.explain.waiting.Reports.untilAcking;
import static tern.ceph.explain.waiting.Reports.untilFailed;
import static tern.ceph.explain.waiting.Reports.untilResolving;

import org.junit.jupiter.api.Test;
import tern.checker.scenario.Scenario;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.session.Client;

/// Checks the printed report on ambiguous imports, recoveries and stops at the end of some
/// scenarios.
final class RecoveryTextTest {
  @Test
  void anAmbiguousImportWaitsForAStandbyOfItsExporter() {
    assertReport(
        """
        Waits after step 15 (HandleMdsMap):
        r0, not running
          recovery, FAILED, since step 14 (PublishFailed), waits for
            a standby to take its place
              ▶ PublishReplay(r0): a standby takes over for r0
        r1, active, map 2
          import of /a from r0 (t1), ACKING, since step 12 (ImportLoggedStart), waits for
            r0's MMDSResolve, which settles the ambiguous import, since step 15 (HandleMdsMap)
              ← r0's recovery, FAILED, waits for a standby to take its place
              ▶ PublishReplay(r0): a standby takes over for r0
        Every wait can end.
        """,
        untilFailed(R0, untilAcking(recovering("one"))).when(new Event.HandleMdsMap(R1, 1)));
  }

  @Test
  void aWarningThatReefHoldsBackWaitsForItsReceiverToStart() {
    var r2 = new Rank(2);
    var a = new Dir("/a");
    var starting =
        Scenario.given("bystander")
            .onReef()
            .allowing(Kind.EXPORTS, 1)
            .allowing(Kind.STOPS, 1)
            .allowing(Kind.RESTARTS, 1)
            .when(new Event.PublishStopping(r2))
            .when(new Event.HandleMdsMap(r2, 1))
            .when(new Event.ShutdownTrimInode(r2, a))
            .when(new Event.ShutdownTrimDirfrag(r2, Dir.ROOT))
            .when(new Event.ShutdownPass(r2))
            .when(new Event.PublishStopped(r2))
            .when(new Event.HandleMdsMap(r2, 1))
            .when(new Event.PublishStarting(r2))
            .when(new Event.HandleMdsMap(R0, 3))
            .when(new Event.HandleMdsMap(R1, 3));
    assertReport(
        """
        Waits after step 19 (HandleExportPrepAck):
        r0, active, map 4
          export of /a to r1 (t1), WARNING, since step 19 (HandleExportPrepAck), waits for
            r2's MExportDirNotifyAck for the warning
              ← r2's recovery, BOOTING, waits for its new process to boot
              ▶ BootStart(r2, 1): a new incarnation of r2 starts with map 4 of step 8
        r1, active, map 4
          import of /a from r0 (t1), PREPPED, since step 18 (HandleExportPrep), waits for
            r0's MExportDir
              ← r0's export of /a to r1, WARNING, waits for r2's MExportDirNotifyAck for the warning
              ← r2's recovery, BOOTING, waits for its new process to boot
              ▶ BootStart(r2, 1): a new incarnation of r2 starts with map 4 of step 8
        r2, not running yet
          recovery, BOOTING, since step 8 (PublishStarting), waits for
            its new process to boot
              ▶ BootStart(r2, 1): a new incarnation of r2 starts with map 4 of step 8
        Every wait can end.
        """,
        starting
            .when(new Event.ExportDir(R0, a, R1))
            .when(new Event.HandleExportDiscover(R1, R0))
            .when(new Event.HandleDiscover(R0, R1))
            .when(new Event.HandleDiscoverReply(R1, R0))
            .when(new Event.ResumeExportDiscover(R1))
            .when(new Event.HandleExportDiscoverAck(R0, R1))
            .when(new Event.ExportFrozen(R0))
            .when(new Event.HandleExportPrep(R1, R0))
            .when(new Event.HandleExportPrepAck(R0, R1)));
  }

  @Test
  void withoutAStandbyAnAmbiguousImportIsStuck() {
    assertReport(
        """
        Waits after step 14 (HandleMdsMap):
        r0, active, map 1, failed in the monitor's map
          recovery, FAILED, since step 13 (PublishFailed), waits for
            its process to exit
              ▶ Halt(r0): r0 crashes
          export of /a to r1 (t1), EXPORTING, since step 10 (ExportGoSynced), waits for
            r1's MExportDirAck
              ▶ HandleExportAck(r0, r1): r0 receives MExportDirAck t1 (/a) of step 12 from r1
              ▷ or Halt(r0): r0 crashes
        r1, active, map 2
          import of /a from r0 (t1), ACKING, since step 12 (ImportLoggedStart), waits for
            r0's MMDSResolve, which settles the ambiguous import, since step 14 (HandleMdsMap)
              ← if the trace continues with step 15 Halt(r0), then:
              ← r0's recovery, FAILED, waits for a standby to take its place
              ← the model's budget of standbys is used up
              ✗ stuck: the wait never ends
        1 of 3 waits can never end.
        """,
        untilAcking(exporting("one").allowing(Kind.FAILURES, 1))
            .when(new Event.PublishFailed(R0))
            .when(new Event.HandleMdsMap(R1, 1)));
  }

  @Test
  void aRecoveringRankWaitsForADeferredResolve() {
    assertReport(
        """
        Waits after step 14 (HandleMdsMap):
        r0, active, map 4
          export of /a to r1 (t1), EXPORTING, since step 7 (ExportGoSynced), waits for
            r1's MExportDirAck
              ▶ HandleExportDir(r1, r0): r1 receives MExportDir t1 (/a) of step 7 from r0
          deferred sending of resolves, since step 14 (HandleMdsMap), waits for
            the end of its export of /a to r1
              ← r0's export of /a to r1, EXPORTING, waits for r1's MExportDirAck
              ▶ HandleExportDir(r1, r0): r1 receives MExportDir t1 (/a) of step 7 from r0
        r1, active, map 1
          import of /a from r0 (t1), PREPPED, since step 5 (HandleExportPrep), waits for
            r0's MExportDir
              ▶ HandleExportDir(r1, r0): r1 receives MExportDir t1 (/a) of step 7 from r0
        r2, resolve, map 4
          recovery, RESOLVE, since step 13 (HandleMdsMap), waits for
            r0's MMDSResolve
              ← r0, which defers its resolves, waits for the end of its export of /a to r1
              ← r0's export of /a to r1, EXPORTING, waits for r1's MExportDirAck
              ▶ HandleExportDir(r1, r0): r1 receives MExportDir t1 (/a) of step 7 from r0
            r1's MMDSResolve
              ← r1 has not received map 4
              ▶ HandleMdsMap(r1, 1): r1 receives map 2 of step 9
        Every wait can end.
        """,
        untilResolving(
                R2,
                recovering("third")
                    .when(new Event.ExportDir(R0, A, R1))
                    .when(new Event.HandleExportDiscover(R1, R0))
                    .when(new Event.HandleExportDiscoverAck(R0, R1))
                    .when(new Event.ExportFrozen(R0))
                    .when(new Event.HandleExportPrep(R1, R0))
                    .when(new Event.HandleExportPrepAck(R0, R1))
                    .when(new Event.ExportGoSynced(R0)))
            .when(new Event.HandleMdsMap(R0, 3)));
  }

  @Test
  void anImportThatReplayLeavesAmbiguousWaitsForResolve() {
    assertReport(
        """
        Waits after step 18 (HandleMdsMap):
        r0, active, map 1
          export of /a to r1 (t1), EXPORTING, since step 10 (ExportGoSynced), waits for
            r1's MExportDirAck
              ▶ HandleExportAck(r0, r1): r0 receives MExportDirAck t1 (/a) of step 12 from r1
              ▷ or HandleMdsMap(r0, 1): r0 receives map 2 of step 14
        r1, resolve, map 4
          recovery, RESOLVE, since step 18 (HandleMdsMap), waits for
            r0's MMDSResolve
              ← r0 has not received map 4
              ▶ HandleMdsMap(r0, 1): r0 receives map 2 of step 14
          ambiguous import of /a, since step 16 (BootStart), waits for
            the end of its resolve
              ← r1's recovery, RESOLVE, waits for r0's MMDSResolve
              ← r0 has not received map 4
              ▶ HandleMdsMap(r0, 1): r0 receives map 2 of step 14
        Every wait can end.
        """,
        untilResolving(R1, untilAcking(recovering("one"))));
  }

  @Test
  void aStoppingRankWaitsForItsSubtreesAndReplicas() {
    assertReport(
        """
        Waits after step 3 (HandleMdsMap):
        r0, active, map 1: no waits
        r1, stopping, map 2
          stop, since step 2 (PublishStopping), waits for
            /a, for which it has authority, to be exported, since step 3 (HandleMdsMap)
              ▶ ShutdownExport(r1): r1 queues exports of all its subtrees
            its replica of / to be trimmed, since step 3 (HandleMdsMap)
              ← r1's stop waits for its inode of /a to be trimmed
              ← r1's stop waits for /a, for which it has authority, to be exported
              ▶ ShutdownExport(r1): r1 queues exports of all its subtrees
        Every wait can end.
        """,
        Scenario.given("awayHome")
            .allowing(Kind.STOPS, 1)
            .allowing(Kind.DRAINS, 1)
            .allowing(Kind.PINS, 1)
            .when(new Event.AuthPin(R1, A))
            .when(new Event.PublishStopping(R1))
            .when(new Event.HandleMdsMap(R1, 1)));
  }

  /// The map that marks r1 as stopped is still in flight when r1's next incarnation boots.
  @Test
  void aRankThatStartsWaitsForTheMonitor() {
    assertReport(
        """
        Waits after step 8 (BootStart):
        r0, active, map 1: no waits
        r1, starting, map 4
          recovery, STARTING, since step 8 (BootStart), waits for
            the monitor to advance it to active
              ▶ PublishWanted(r1): the monitor marks r1 active
        Every wait can end.
        """,
        exporting("one")
            .allowing(Kind.STOPS, 1)
            .allowing(Kind.RESTARTS, 1)
            .allowing(Kind.FAILURES, 1)
            .when(new Event.PublishStopping(R1))
            .when(new Event.HandleMdsMap(R1, 1))
            .when(new Event.ShutdownTrimDirfrag(R1, Dir.ROOT))
            .when(new Event.ShutdownPass(R1))
            .when(new Event.Halt(R1))
            .when(new Event.PublishStopped(R1))
            .when(new Event.PublishStarting(R1))
            .when(new Event.BootStart(R1, 2)));
  }

  @Test
  void anAbortedClientIsTreatedAsCrashed() {
    var c1 = new Client("c1");
    assertReport(
        """
        Waits after step 19 (ClientHandleCaps):
        c1 has failed the assertion OpenMdsSessionAddress, which ends the trace. This report treats c1 as
        crashed.
        r0, active, map 1: no waits
        r1, active, map 1, failed in the monitor's map
          recovery, FAILED, since step 17 (PublishFailed), waits for
            its process to exit
              ▶ Halt(r1): r1 crashes
          import of /a from r0 (t1), ACKING, since step 15 (ImportLoggedStart), waits for
            r0's MExportDirFinish
              ▶ HandleExportFinish(r1, r0): r1 receives MExportDirFinish t1 (/a, last) of step 18 from r0
              ▷ or Halt(r1): r1 crashes
        Every wait can end.
        """,
        exporting("client")
            .allowing(Kind.FAILURES, 1)
            .when(new Event.ExportDir(R0, A, R1))
            .when(new Event.HandleExportDiscover(R1, R0))
            .when(new Event.HandleDiscover(R0, R1))
            .when(new Event.HandleDiscoverReply(R1, R0))
            .when(new Event.ResumeExportDiscover(R1))
            .when(new Event.HandleExportDiscoverAck(R0, R1))
            .when(new Event.ExportFrozen(R0))
            .when(new Event.HandleExportPrep(R1, R0))
            .when(new Event.HandleExportPrepAck(R0, R1))
            .when(new Event.ClientHandleSession(c1, R0))
            .when(new Event.HandleClientSession(R0, c1))
            .when(new Event.ExportSessionsFlushed(R0, A))
            .when(new Event.ExportGoSynced(R0))
            .when(new Event.HandleExportDir(R1, R0))
            .when(new Event.ImportLoggedStart(R1))
            .when(new Event.HandleExportAck(R0, R1))
            .when(new Event.PublishFailed(R1))
            .when(new Event.ExportLoggedFinish(R0))
            .when(new Event.ClientHandleCaps(c1, R0))
            .thenDies(c1, Assertion.OpenMdsSessionAddress));
  }

  @Test
  void anAbortedRankIsTreatedAsCrashed() {
    assertReport(
        """
        Waits after step 6 (ShutdownPass):
        r1 has failed the assertion ShutdownPassMigration, which ends the trace. This report treats r1 as
        crashed.
        r0, active, map 1
          export of /a to r1 (t1), DISCOVERING, since step 1 (ExportDir), waits for
            r1's MExportDirDiscoverAck
              ← r1's recovery, HALTED, waits for the monitor to detect the crash
              ▶ PublishFailed(r1): the monitor marks r1 failed
        r1, not running
          recovery, HALTED, since step 6 (ShutdownPass), waits for
            the monitor to detect the crash
              ▶ PublishFailed(r1): the monitor marks r1 failed
        Every wait can end.
        """,
        exporting("one")
            .allowing(Kind.STOPS, 1)
            .allowing(Kind.TRIMS, 1)
            .when(new Event.ExportDir(R0, A, R1))
            .when(new Event.TrimDirfrag(R1, Dir.ROOT))
            .when(new Event.HandleExportDiscover(R1, R0))
            .when(new Event.PublishStopping(R1))
            .when(new Event.HandleMdsMap(R1, 1))
            .when(new Event.ShutdownPass(R1))
            .thenDies(R1, Assertion.ShutdownPassMigration));
  }
}
