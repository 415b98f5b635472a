package tern.kernel.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Message;

final class ShutdownTrimInodeTest {

  private static final Event.AtRank TRIM = new Event.ShutdownTrimInode(R2, A);

  private static Fixture stopping() {
    return Fixture.of("bystander")
        .then(new Event.PublishStopping(R2), new Event.HandleMdsMap(R2, 1));
  }

  @Test
  void aStoppingRankDropsAnInodeThatNothingHolds() {
    var scene = stopping();
    var m = scene.at(R2);
    assertEquals(
        taken(
            m.withCache(m.cache().remove(A)).withInodes(m.inodes().remove(A)),
            send(R0, new Message.MCacheExpire(2, 1, 1, ROOT, A, 1))),
        scene.step(TRIM));
  }

  @Test
  void shutdownTrimInodeIsDisabledAtAnActiveRank() {
    assertEquals(disabled("Stopping(r)"), Fixture.of("bystander").step(TRIM));
  }

  @Test
  void theRootIsNotTrimmed() {
    assertEquals(
        disabled("MayTrimInode(mds[r], d)"),
        stopping().step(new Event.ShutdownTrimInode(R2, ROOT)));
  }
}
