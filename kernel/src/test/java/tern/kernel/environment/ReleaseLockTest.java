package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.Waiter.On;
import tern.kernel.exporting.Export;

final class ReleaseLockTest {

  private static final Event.AtRank RELEASE = new Event.ReleaseLock(R0, A);
  private static final Dir OTHER = new Dir("/b");

  @Test
  void releasingALockDropsItsPin() {
    var start = Fixture.of("one");
    assertEquals(taken(start.at(R0)), start.then(new Event.TakeLock(R0, A)).step(RELEASE));
  }

  @Test
  void releasingALockWithoutAPinDropsOnlyTheLock() {
    var start = Fixture.of("away");
    assertEquals(
        taken(start.at(R1)),
        start.then(new Event.TakeLock(R1, A)).step(new Event.ReleaseLock(R1, A)));
  }

  @Test
  void anExportThatWaitsForTheLockGoesOnAtOnce() {
    var scene = Fixture.of("one").then(new Event.TakeLock(R0, A), new Event.ExportDir(R0, A, R1));
    var after = scene.then(RELEASE);
    assertEquals(Fixture.of("one").then(new Event.ExportDir(R0, A, R1)).at(R0), after.at(R0));
    assertEquals(Vector.of(new Message.MExportDirDiscover(1, 1, 1, A, 1)), after.channel(R0, R1));
  }

  @Test
  void anExportThatWaitsForAnotherLockKeepsWaiting() {
    var scene =
        Fixture.of("queue")
            .then(new Event.TakeLock(R0, A), new Event.TakeLock(R0, OTHER))
            .then(new Event.ExportDirNicely(R0, A, R1), new Event.ExportDirNicely(R0, OTHER, R1));
    var m = scene.then(RELEASE).at(R0);
    assertInstanceOf(Export.Discovering.class, m.exportOf(A));
    assertInstanceOf(Export.Locking.class, m.exportOf(OTHER));
    assertEquals(true, m.waits(On.Lock, OTHER));
  }

  private static Fixture revoking(Repair... repairs) {
    return Fixture.of("unanswered", repairs)
        .then(new Event.TakeLock(R0, B), new Event.ExportDir(R0, A, R1))
        .rest();
  }

  @Test
  void anUnansweredRevocationHoldsAFreezeUpUntilAnotherRankWaits() {
    var stuck = revoking();
    assertEquals(disabled("RevocationEnds(d)"), stuck.step(new Event.ReleaseLock(R0, B)));
    assertInstanceOf(Export.Freezing.class, stuck.at(R0).exportOf(A));
    var cancelled =
        stuck.then(new Event.RemoteWaiter(R0, A), new Event.FindStaleExportFreeze(R0, A));
    assertEquals(true, cancelled.at(R0).exports().isEmpty());
  }

  @Test
  void withEvictUnresponsiveTheExportCompletesDespiteAnUnansweredRevocation() {
    assertEquals(true, revoking(Repair.EvictUnresponsive).at(R1).dirfrag(A).auth());
  }

  @Test
  void releaseLockIsDisabledWithoutALock() {
    assertEquals(disabled("d \\in DOMAIN m.locked"), Fixture.of("one").step(RELEASE));
  }
}
