package tern.checker.ceph.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tern.checker.ceph.codec.SmallModel;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.format.TraceFile;
import tern.checker.ceph.reduce.KernelViolation;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Pins the "Why" paragraph for traces that end in different kinds of violation.
final class WhyTest {
  private static final Path TRACES =
      SmallModel.SPEC.resolveSibling("checker/ceph/src/test/resources/traces");

  private static void assertWhy(String expected, String file, SmallModel bounds) {
    var model = bounds.model();
    ValuePath behaviour =
        TraceReplay.run(TraceFile.read(TRACES.resolve(file)), new KernelMachine(model)).behaviour();
    var path = KernelMachine.path(behaviour);
    var breaches = KernelViolation.at(model, path);
    String why = Why.of(model, path, breaches);
    if (breaches.getFirst() instanceof KernelViolation.Death(var assertion)) {
      why = why.replace(Why.clause(assertion.sentence()), "<the assertion's sentence>");
    }
    assertEquals(expected.replace('\n', ' ').strip(), why);
  }

  @Test
  void anEntryOfAnotherAttemptIsExplainedWithItsStepAndTheMissingCancel() {
    assertWhy(
        """
        r1 aborts in step 21 (HandleExportDiscover), when it receives MExportDirDiscover t1 (/a)
        from r2, sent in step 20: <the assertion's sentence>. r1 has an import of /a from r0 (t1)
        that has been in DISCOVERING since step 5 (HandleExportDiscover). r2 sent MExportDirDiscover
        t1 in step 20 (ExportDir), after steps 15 (HandleExportDir), 16 (ImportLoggedStart) and 19
        (HandleExportFinish): "The balancer starts to export a subtree to another rank." r2 could
        not have known of r1's step 5 (HandleExportDiscover). Still in flight: MExportDirCancel t1
        from r0 to r1 (sent in step 3).
        """,
        "second-discover.ndjson",
        SmallModel.of("attempts").with("Exports", 3).with("Waiters", 2));
  }

  @Test
  void missingStateIsExplainedWithTheStepThatRemovedIt() {
    assertWhy(
        """
        r1 aborts in step 20 (HandleExportDiscoverAck), when it receives MExportDirDiscoverAck t1
        (/a: yes) from r2, sent in step 19: <the assertion's sentence>. r1 has had no export of /a
        since step 14 (ExportLoggedFinish) and has not had /a in its cache since step 15
        (TrimInode). r2 sent MExportDirDiscoverAck t1 in step 19 (ResumeExportDiscover), after step
        16 (HandleExportDiscover): "The importer continues to look up the directory's inode, and
        answers once it has found it." r2 could not have known of r1's steps 13 (HandleExportAck),
        14 (ExportLoggedFinish) and 15 (TrimInode). Still in flight: MExportDirFinish t2 from r1 to
        r0 (sent in step 14) and MExportDirCancel t1 from r1 to r2 (sent in step 3).
        """,
        "late-ack.ndjson",
        SmallModel.of("awayTwice").with("Exports", 2).with("Waiters", 1).with("Trims", 1));
  }

  @Test
  void aClientsAbortIsExplainedWithTheUnreachableRank() {
    assertWhy(
        """
        c1 aborts in step 20 (ClientHandleCaps), when it receives CapExport (/a: cap 1 is now cap 1
        of r1) from r0, sent in step 19: <the assertion's sentence>. r1 has been down since step 17
        (PublishFailed). r0 sent CapExport in step 19 (ExportLoggedFinish), after steps 12
        (ExportSessionsFlushed), 13 (ExportGoSynced) and 16 (HandleExportAck): "The end of the
        export is durable. The exporter notifies the bystanders and lets the importer finish."
        """,
        "cap-at-dead-rank.ndjson",
        SmallModel.of("client").with("Exports", 1).with("Failures", 1));
  }

  @Test
  void anImportWaitingForAStoppedRankIsExplainedWithTheDroppedMessage() {
    assertWhy(
        """
        No weakly fair action is enabled, but a migration is still in progress. r0 has an import of
        /a from r1 (t1) that has been in ACKING since step 9 (ImportLoggedStart). It has been
        waiting for r1 since step 2 (HandleExportDiscover). r0 has known since step 18
        (HandleMdsMap) that r1 is stopped. r1 has had no export of /a since step 11
        (ExportLoggedFinish) and has known since step 22 (HandleMdsMap) that it is stopped. r0
        dropped messages from r1 as stale: MExportDirFinish t1 (sent in step 11) in step 19. The
        last message that r1 received from r0 about /a was MExportDirAck t1 (sent in step 9) in step
        10.
        """,
        "unfinished-import.ndjson",
        SmallModel.of("awayHome")
            .with("Exports", 1)
            .with("Waiters", 1)
            .with("Stops", 1)
            .with("Drains", 2));
  }

  @Test
  void anExportThatWarnedAStoppedRankIsExplainedWithBothSteps() {
    assertWhy(
        """
        No weakly fair action is enabled, but a migration is still in progress. r0 has an export of
        /a to r1 (t1) that has been in WARNING since step 19 (HandleExportPrepAck). It has been
        waiting for r2 since step 19 (HandleExportPrepAck). r0 has known since step 7 (HandleMdsMap)
        that r2 is stopped. r2 has known since step 20 (HandleMdsMap) that it is stopped. r0 has
        received nothing from r2 about /a. r2 has received nothing from r0 about /a. r1 has an
        import of /a from r0 (t1) that has been in PREPPED since step 18 (HandleExportPrep). It
        waits for r0, which is also waiting.
        """,
        "warned-stopped.ndjson",
        SmallModel.of("bystander").with("Exports", 1).with("Stops", 1));
  }
}
