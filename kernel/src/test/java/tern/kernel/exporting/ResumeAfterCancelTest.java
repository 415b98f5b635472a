package tern.kernel.exporting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Repair;
import tern.kernel.queue.Queued;

/// Tests the export queue after an importer has failed and recovered.
final class ResumeAfterCancelTest {
  private static final Dir SECOND = new Dir("/b");

  private static Fixture recovered(Repair... repairs) {
    return Fixture.of("queueWatched", repairs)
        .then(new Event.ExportDirNicely(R0, A, R1), new Event.ExportDirNicely(R0, SECOND, R1))
        .until(R0, m -> m.exportOf(A) instanceof Export.Warning)
        .then(new Event.Halt(R1), new Event.PublishFailed(R1), new Event.HandleMdsMap(R0, 1))
        .rest();
  }

  @Test
  void nautilusLeavesTheSecondExportInTheQueue() {
    assertEquals(Vector.of(SECOND), recovered().at(R0).exportQueue().entries().map(Queued::dir));
  }

  @Test
  void theRepairRunsTheSecondExportOnceTheClusterHasRecovered() {
    assertTrue(recovered(Repair.ResumeAfterCancel).at(R1).durable().containsKey(SECOND));
  }
}
