package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.exporting.Export;

final class RemoteWaiterTest {

  private static final Event.AtRank WAIT = new Event.RemoteWaiter(R0, A);

  private static Fixture discovering() {
    return Fixture.of("one").then(new Event.AuthPin(R0, A), new Event.ExportDir(R0, A, R1));
  }

  @Test
  void aFreezingExportRecordsARemoteWaiter() {
    var scene = discovering();
    var expected =
        scene
            .at(R0)
            .withExport(
                A, new Export.Discovering(R1, 1, TreeSet.of(ROOT), /* remoteWaiters= */ true));
    assertEquals(taken(expected), scene.step(WAIT));
  }

  @Test
  void aRemoteWaiterIsRecordedOnce() {
    assertEquals(disabled("~m.exports[d].remoteWaiters"), discovering().then(WAIT).step(WAIT));
  }

  @Test
  void aRemoteWaiterNeedsAnExport() {
    assertEquals(disabled("d \\in DOMAIN m.exports"), Fixture.of("one").step(WAIT));
  }

  @Test
  void anExportThatIsStillLockingHasNoRemoteWaiter() {
    var scene = Fixture.of("one").then(new Event.TakeLock(R0, A), new Event.ExportDir(R0, A, R1));
    assertEquals(
        disabled("m.exports[d].state \\in {\"DISCOVERING\", \"FREEZING\"}"), scene.step(WAIT));
  }

  @Test
  void aFrozenSubtreeGetsNoRemoteWaiter() {
    var scene = discovering().with(R0, m -> m.withDirfrag(A, f -> f.withFreeze(A, true)));
    assertEquals(disabled("IsFreezing(m, d)"), scene.step(WAIT));
  }
}
