package tern.kernel.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.queue.Queued;

final class ShutdownTrimEmptyImportTest {
  private static final Dir EMPTY = new Dir("/b");
  private static final Dir OTHER = new Dir("/a");
  private static final Event.AtRank TRIM = new Event.ShutdownTrimEmptyImport(R1, EMPTY);

  /// Returns a scene in which rank 1 is stopping and owns two subtrees, one of them empty.
  private static Fixture stopping() {
    return Fixture.of("queueDrained")
        .then(new Event.EmptyDir(R1, EMPTY))
        .then(new Event.PublishStopping(R1), new Event.HandleMdsMap(R1, 1));
  }

  @Test
  void anEmptyImportIsExportedAtOnceWithoutWaitingInTheQueue() {
    var queued = stopping().then(new Event.ShutdownExport(R1));
    assertEquals(TreeSet.of(OTHER), queued.at(R1).exports().keySet());
    assertEquals(Vector.of(new Queued(EMPTY, R0)), queued.at(R1).exportQueue().entries());
    assertEquals(TreeSet.of(OTHER, EMPTY), queued.then(TRIM).at(R1).exports().keySet());
  }

  @Test
  void handingBackSpendsTheBudgetForDrains() {
    assertEquals(8, stopping().then(TRIM).cluster().budget().drains());
  }

  @Test
  void aNonEmptyImportIsNotHandedBack() {
    assertEquals(
        disabled("MayTrimEmptyImport(mds[r], d)"),
        stopping().step(new Event.ShutdownTrimEmptyImport(R1, OTHER)));
  }

  @Test
  void aRankThatIsActiveDrainsNothing() {
    assertEquals(disabled("Stopping(r)"), Fixture.of("queueDrained").step(TRIM));
  }
}
