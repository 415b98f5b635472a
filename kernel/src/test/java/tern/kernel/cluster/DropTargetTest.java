package tern.kernel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;

import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Waiter.On;

final class DropTargetTest {
  private static final Event DROP = new Event.DropTarget(R0, R1);
  private static final Fixture DROPPED =
      Fixture.allowing(Budget.Kind.LAPSES, "bystander").then(DROP);

  @Test
  void onlyOneTargetOfOneRankLeavesTheMap() {
    var map = DROPPED.cluster().monitor().map();
    assertEquals(TreeSet.of(R2), map.targetsOf(R0));
    assertEquals(TreeSet.of(R0, R1), map.targetsOf(R2));
    assertEquals(
        new Cluster.Outcome.Disabled("p \\in monitor.map.targets[r]"),
        DROPPED.cluster().apply(DROPPED.model(), DROP));
  }

  @Test
  void anExportWaitsUntilItsImporterIsATargetAgain() {
    var waiting = DROPPED.then(new Event.HandleMdsMap(R0, 1), new Event.ExportDir(R0, A, R1));
    assertTrue(waiting.at(R0).waits(On.Map, A));
    assertTrue(waiting.rest().at(R1).dirfrag(A).auth());
  }
}
