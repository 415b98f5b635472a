package tern.kernel.exporting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.SampleMessages;
import tern.kernel.cache.Dirfrag.Flag;

final class FindStaleExportFreezeTest {
  private static final Event.AtRank STALE = new Event.FindStaleExportFreeze(R0, A);
  private static final Message CANCEL = new Message.MExportDirCancel(1, 1, 1, A, 1);

  private static Fixture discovering() {
    return Fixture.of("one").then(new Event.AuthPin(R0, A), new Event.ExportDir(R0, A, R1));
  }

  private static Fixture freezing() {
    return discovering()
        .mail(R1, R0, SampleMessages.discoverAccepted(A))
        .then(new Event.HandleExportDiscoverAck(R0, R1));
  }

  private static Mds thawed(Fixture scene) {
    return scene
        .at(R0)
        .withExports(TreeMap.empty())
        .withWaiting(Vector.empty())
        .withDirfrag(A, f -> f.withFreeze(Dir.NONE, false).unflag(Flag.EXPORTING));
  }

  @Test
  void aRemoteWaiterCancelsADiscoveringExport() {
    var scene = discovering().then(new Event.RemoteWaiter(R0, A));
    var expected =
        thawed(scene)
            .withDirfrag(ROOT, f -> f.addAuthPins(-1))
            .withDirfrag(A, f -> f.addAuthPins(-2));
    assertEquals(taken(expected, send(R1, CANCEL)), scene.step(STALE));
  }

  @Test
  void aRemoteWaiterCancelsAFreezingExport() {
    var scene = freezing().then(new Event.RemoteWaiter(R0, A));
    var expected = thawed(scene).withDirfrag(A, f -> f.addAuthPins(-1));
    assertEquals(taken(expected, send(R1, CANCEL)), scene.step(STALE));
  }

  @Test
  void aFreezingParentCancelsTheExport() {
    var scene = freezing().with(R0, m -> m.withDirfrag(ROOT, f -> f.withFreeze(ROOT, false)));
    var expected = thawed(scene).withDirfrag(A, f -> f.addAuthPins(-1));
    assertEquals(taken(expected, send(R1, CANCEL)), scene.step(STALE));
  }

  @Test
  void anExportWithoutWaitersIsNotCancelled() {
    assertEquals(disabled("e.remoteWaiters \\/ IsFreezing(m, Parent[d])"), freezing().step(STALE));
  }

  @Test
  void aLockingExportIsNotCancelled() {
    var scene = Fixture.of("one").then(new Event.TakeLock(R0, A), new Event.ExportDir(R0, A, R1));
    assertEquals(disabled("e.state \\in {\"DISCOVERING\", \"FREEZING\"}"), scene.step(STALE));
  }

  @Test
  void findStaleExportFreezeIsDisabledWithoutAnExport() {
    assertEquals(disabled("d \\in DOMAIN m.exports"), Fixture.of("one").step(STALE));
  }

  @Test
  void aStoppingRankCancelsNoStaleFreeze() {
    var scene = freezing().with(R0, m -> m.withMap(m.map().withState(R0, State.STOPPING)));
    assertEquals(disabled("State(m) = \"active\""), scene.step(STALE));
  }

  @Test
  void aSubtreeThatDoesNotFreezeAbortsTheExporter() {
    var scene =
        freezing()
            .then(new Event.RemoteWaiter(R0, A))
            .with(R0, m -> m.withDirfrag(A, f -> f.withFreeze(Dir.NONE, false)));
    assertEquals(died(Assertion.FindStaleExportFreezeTree), scene.step(STALE));
  }
}
