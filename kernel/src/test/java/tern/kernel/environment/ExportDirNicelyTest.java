package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.queue.Queued;

final class ExportDirNicelyTest {
  private static final Dir B = new Dir("/b");
  private static final Dir C = new Dir("/c");

  private static Event.AtRank nicely(Dir d) {
    return new Event.ExportDirNicely(R0, d, R1);
  }

  private static Mds at(Fixture scene) {
    return scene.at(R0);
  }

  @Test
  void anExportBeginsAtOnceIfNothingIsUnderWay() {
    var m = at(Fixture.of("queue").then(nicely(A)));
    assertEquals(TreeSet.of(A), m.exports().keySet());
    assertEquals(Vector.empty(), m.exportQueue().entries());
    assertEquals(1801, m.exportQueue().exporting());
  }

  @Test
  void aQueuedExportWaitsWhileARunningExportExceedsTheLimit() {
    var m = at(Fixture.of("queue").then(nicely(A), nicely(B)));
    assertEquals(TreeSet.of(A), m.exports().keySet());
    assertEquals(Vector.of(new Queued(B, R1)), m.exportQueue().entries());
  }

  @Test
  void aSecondExportBeginsWhileTheFirstIsLockingButNoThird() {
    var scene = Fixture.of("queue").then(new Event.TakeLock(R0, A), nicely(A));
    var second = scene.then(new Event.TakeLock(R0, B), nicely(B));
    assertEquals(2, at(second).exportQueue().locking());
    var third = second.then(nicely(C));
    assertEquals(TreeSet.of(A, B), at(third).exports().keySet());
    assertEquals(Vector.of(new Queued(C, R1)), at(third).exportQueue().entries());
  }

  @Test
  void releasingALockStartsNoFurtherQueuedExport() {
    var scene =
        Fixture.of("queue")
            .then(new Event.TakeLock(R0, A), nicely(A), new Event.TakeLock(R0, B), nicely(B))
            .then(new Event.HandleConfChange(R0, 2000), nicely(C))
            .then(new Event.ReleaseLock(R0, A));
    assertEquals(1, at(scene).exportQueue().locking());
    assertEquals(Vector.of(new Queued(C, R1)), at(scene).exportQueue().entries());
  }

  @Test
  void theNextExportBeginsInTheStepThatEndsThePreviousOne() {
    var scene =
        Fixture.of("queue").then(nicely(A), nicely(B)).until(R0, m -> !m.exports().containsKey(A));
    assertEquals(TreeSet.of(B), at(scene).exports().keySet());
    assertEquals(Vector.empty(), at(scene).exportQueue().entries());
  }

  @Test
  void theNextExportBeginsInTheStepThatCancelsThePreviousOne() {
    var scene =
        Fixture.of("queue")
            .then(nicely(A), nicely(B), new Event.RemoteWaiter(R0, A))
            .then(new Event.FindStaleExportFreeze(R0, A));
    assertEquals(TreeSet.of(B), at(scene).exports().keySet());
  }

  @Test
  void aQueuedExportThatIsRefusedInItsTurnIsDropped() {
    var m = at(Fixture.of("queue").then(nicely(A), nicely(A)).rest());
    assertEquals(Vector.empty(), m.exportQueue().entries());
    assertEquals(TreeSet.empty(), m.exports().keySet());
  }

  @Test
  void aQueuedExportOfAFreezingDirfragIsDropped() {
    var m =
        at(
            Fixture.of("queue")
                .then(new Event.HandleConfChange(R0, 2000), nicely(A), nicely(A), nicely(B)));
    assertEquals(TreeSet.of(A, B), m.exports().keySet());
    assertEquals(Vector.empty(), m.exportQueue().entries());
  }

  @Test
  void onlyAnOwnedDirfragIsQueued() {
    var scene = Fixture.of("queue").then(nicely(A)).rest();
    assertEquals(disabled("m.cache[d].auth"), scene.step(nicely(A)));
  }

  @Test
  void onlyTheExportsThatTheModelListsAreQueued() {
    assertEquals(
        disabled("<<r, d, p>> \\in Tree.exports"),
        Fixture.of("queue").step(new Event.ExportDirNicely(R0, Dir.ROOT, R1)));
  }
}
