package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Waiter.On;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.exporting.Export;

/// Tests an export of `/a` from rank 0 to rank 1 that waits for a scatter lock.
final class ScatteringTest {
  private static final Event EXPORT = new Event.ExportDir(R0, A, R1);
  private static final Fixture START = Fixture.allowing(Kind.SCATTERS, "bystander");
  private static final Fixture WAITING =
      START.then(new Event.ScatterLock(R0, A, R1), new Event.ScatterLock(R0, A, R2), EXPORT);

  @Test
  void scatterLockKeepsAnExportInLockingWithItsPins() {
    assertEquals(new Export.Locking(R1, 1, TreeSet.of(ROOT)), WAITING.at(R0).exportOf(A));
    assertTrue(WAITING.at(R0).waits(On.Scatter, A));
    assertEquals(Vector.empty(), WAITING.channel(R0, R1));
  }

  @Test
  void scatterAckedContinuesTheExportAfterTheLastAnswer() {
    var first = WAITING.then(new Event.ScatterAcked(R0, A, R1));
    assertEquals(WAITING.at(R0).exports(), first.at(R0).exports());
    assertEquals(
        disabled("p \\in Unanswered(m, d)"), first.step(new Event.ScatterAcked(R0, A, R1)));
    var last = first.then(new Event.ScatterAcked(R0, A, R2));
    assertEquals(START.then(EXPORT).cluster().mds(), last.cluster().mds());
    assertEquals(START.then(EXPORT).channel(R0, R1), last.channel(R0, R1));
  }

  @Test
  void theFailureOfAnAwaitedRankCancelsTheExport() {
    var cancelled = WAITING.then(new Event.PublishFailed(R2), new Event.HandleMdsMap(R0, 1));
    assertTrue(cancelled.at(R0).exports().isEmpty());
    assertEquals(Vector.empty(), cancelled.rest().at(R0).waiting());
  }

  @Test
  void theLockOfAnAncestorDoesNotDelayAnExport() {
    var scene =
        Fixture.allowing(Kind.SCATTERS, "nested")
            .then(new Event.ScatterLock(R0, A, R0), new Event.ExportDir(R0, B, R1));
    assertInstanceOf(Export.Discovering.class, scene.at(R0).exportOf(B));
  }

  @Test
  void anAuthorityAsksOnlyHoldersAndAHolderOnlyTheAuthority() {
    var stranger = disabled("p \\in LockPeers(m, d) \\ Unanswered(m, d)");
    assertEquals(stranger, WAITING.step(new Event.ScatterLock(R0, A, R2)));
    assertEquals(stranger, Fixture.of("nested").step(new Event.ScatterLock(R0, B, R1)));
    var away = Fixture.allowing(Kind.SCATTERS, "away");
    assertEquals(stranger, away.step(new Event.ScatterLock(R1, A, R2)));
    var asked = away.then(new Event.ScatterLock(R1, A, R0));
    assertEquals(TreeSet.of(R0), asked.at(R1).remoteRequests().unanswered(A));
  }

  @Test
  void anExportPastLockingNeedsNoAnswer() {
    assertEquals(
        disabled("d \\in DOMAIN m.exports => m.exports[d].state = \"LOCKING\""),
        START.then(EXPORT).step(new Event.ScatterLock(R0, A, R2)));
  }
}
