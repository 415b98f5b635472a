package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.importing.Import;

final class OpenRootTest {
  /// Returns a scene in which rank 1, which owns nothing, has just become active after a failure.
  private static Fixture recovered() {
    return Comeback.until(Comeback.booted(Fixture.of("one"), R1), R1, State.ACTIVE);
  }

  private static Vector<Message> discovers(Fixture scene) {
    return scene
        .channel(R1, R0)
        .filter(Message.MDiscover.class::isInstance)
        .map(message -> message.stamped(0, 0, 0));
  }

  @Test
  void aRankWithoutSubtreesRecoversWithoutTheRootDirfrag() {
    var booted = Comeback.booted(Fixture.of("one"), R1).at(R1);
    assertEquals(TreeMap.empty(), booted.cache());
    assertEquals(TreeSet.of(ROOT), booted.inodes().keySet());
    assertEquals(TreeMap.empty(), recovered().at(R0).dirfrag(ROOT).replicas());
  }

  @Test
  void aRankDiscoversTheRootWhenItBecomesActive() {
    assertEquals(
        Vector.of(new Message.MDiscover(ROOT, /* wantsBaseDir= */ true, Dir.NONE)),
        discovers(recovered()));
    var rest = recovered().rest();
    assertEquals(Dirfrag.replica(DirAuth.sole(R0), 1), rest.at(R1).dirfrag(ROOT));
    assertEquals(TreeMap.of(R1, 1), rest.at(R0).dirfrag(ROOT).replicas());
  }

  @Test
  void aRankWithASubtreeKeepsTheRootAndDiscoversNothing() {
    var m = Comeback.until(Comeback.booted(Fixture.of("bound"), R2), R2, State.ACTIVE).at(R2);
    assertTrue(m.holds(ROOT));
    assertEquals(TreeMap.empty(), m.discovers());
  }

  @Test
  void anImportWaitsForTheRootBeforeItLooksUpItsPath() {
    var waiting =
        Comeback.sees(recovered(), R0)
            .then(new Event.ExportDir(R0, A, R1), new Event.HandleExportDiscover(R1, R0));
    assertEquals(new Import.Discovering(R0, 1), waiting.at(R1).importOf(A));
    assertEquals(discovers(recovered()), discovers(waiting));
    assertTrue(waiting.rest().at(R1).dirfrag(A).auth());
  }
}
