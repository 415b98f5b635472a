package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Step;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.exporting.Dispatch;
import tern.kernel.exporting.Export;

final class ExportDirTest {

  private static final Event.AtRank EXPORT = new Event.ExportDir(R0, A, R1);

  @Test
  void anUnobstructedExportTakesItsLocksAtOnce() {
    var m = Fixture.of("one").then(EXPORT).at(R0);
    assertEquals(
        new Export.Discovering(R1, 1, TreeSet.of(ROOT), /* remoteWaiters= */ false), m.exportOf(A));
    assertEquals(TreeSet.of(Flag.EXPORTING), m.dirfrag(A).state());
    assertEquals(1, m.lastTid());
  }

  @Test
  void theBalancerRequestsOnlyTheExportsThatTheModelLists() {
    assertEquals(
        disabled("<<r, d, p>> \\in Tree.exports"),
        Fixture.of("one").step(new Event.ExportDir(R1, A, R0)));
  }

  @Test
  void anUncachedDirfragIsNotExported() {
    assertEquals(
        disabled("d \\in Held(m)"), Fixture.of("back").step(new Event.ExportDir(R1, A, R0)));
  }

  @Test
  void aReplicaIsNotExported() {
    var scene =
        Fixture.of("one")
            .with(R0, m -> m.withDirfrag(A, f -> f.withAuth(false, TreeMap.empty(), 1)));
    assertEquals(disabled("m.cache[d].auth"), scene.step(EXPORT));
  }

  @Test
  void anExportToTheExporterItselfAborts() {
    var scene = Fixture.of("one");
    var step = Dispatch.startExport(Step.begin(scene.model().rules(), scene.at(R0)), A, R0);
    assertEquals(Assertion.ExportDirSelf, step.died());
  }

  @Test
  void aSubtreeHasOneExportAtATime() {
    assertEquals(disabled("MayExport(m, d, p)"), Fixture.of("one").then(EXPORT).step(EXPORT));
  }

  @Test
  void noExportGoesToAStoppingRank() {
    var scene =
        Fixture.of("one").then(new Event.PublishStopping(R1), new Event.HandleMdsMap(R0, 1));
    assertEquals(disabled("MayExport(m, d, p)"), scene.step(EXPORT));
  }
}
