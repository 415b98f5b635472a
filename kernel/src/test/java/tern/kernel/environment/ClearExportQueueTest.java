package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;

final class ClearExportQueueTest {
  private static final Event.AtRank CLEAR = new Event.ClearExportQueue(R0);

  private static Event nicely(String d) {
    return new Event.ExportDirNicely(R0, new Dir(d), R1);
  }

  @Test
  void queuedExportsAreDroppedAndRunningOnesContinue() {
    var m = Fixture.of("queue").then(nicely("/a"), nicely("/b"), CLEAR).at(R0);
    assertEquals(TreeSet.of(A), m.exports().keySet());
    assertEquals(Vector.empty(), m.exportQueue().entries());
    assertEquals(2, m.exportQueue().gen());
  }

  @Test
  void clearingTheQueueDropsTheRestOfASplitExport() {
    var rest = Fixture.of("split").then(nicely("/a")).rest().at(R0);
    assertTrue(!rest.dirfrag(A).auth(), "without it, it does");
    var cleared = Fixture.of("split").then(nicely("/a"), CLEAR).rest().at(R0);
    assertTrue(cleared.dirfrag(A).auth());
    assertEquals(Vector.empty(), cleared.exportQueue().entries());
  }
}
