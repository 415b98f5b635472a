package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cluster.Budget.Kind;

/// Tests the export pin of `/a/b` to its owner, rank 0.
final class PinSubtreeTest {
  private static final Fixture START = Fixture.allowing(Kind.REPINS, "nested");
  private static final Event.AtRank PIN = new Event.PinSubtree(R0, B);
  private static final Event.AtRank UNPIN = new Event.UnpinSubtree(R0, B);
  private static final Event EXPORT = new Event.ExportDir(R0, A, R1);

  @Test
  void aPinnedSubtreeStaysWhenItsParentMigrates() {
    var pinned = START.then(PIN);
    assertEquals(
        START.at(R0).dirfrag(B).withDirAuth(DirAuth.sole(R0)).flag(Flag.AUXSUBTREE),
        pinned.at(R0).dirfrag(B));
    assertEquals(disabled("~IsAux(m, d)"), pinned.step(PIN));
    var moved = pinned.then(EXPORT).rest();
    assertTrue(moved.at(R1).dirfrag(A).auth());
    assertTrue(moved.at(R0).dirfrag(B).auth());
  }

  @Test
  void unpinSubtreeMergesOnlyWithAParentOfTheSameOwner() {
    assertEquals(disabled("IsAux(m, d)"), START.step(UNPIN));
    assertEquals(taken(START.at(R0)), START.then(PIN).step(UNPIN));
    var apart = START.then(PIN, EXPORT).rest().then(UNPIN).at(R0).dirfrag(B);
    assertEquals(DirAuth.sole(R0), apart.dirAuth());
    assertEquals(TreeSet.empty(), apart.state());
  }

  @Test
  void onlyTheOwnerPinsAndNotDuringAFreeze() {
    assertEquals(disabled("MayRepin(m, d)"), START.then(EXPORT).step(PIN));
    assertEquals(disabled("MayRepin(m, d)"), START.step(new Event.PinSubtree(R1, ROOT)));
  }

  @Test
  void thePinsOfTheTopologyNeverChange() {
    var fixed = Fixture.allowing(Kind.REPINS, "pinned");
    assertEquals(
        disabled("d \\in DOMAIN Tree.settings.exportPins => ExportPin(d) = r"),
        fixed.step(new Event.PinSubtree(R0, A)));
    assertEquals(
        disabled("d \\notin DOMAIN Tree.settings.exportPins"), fixed.then(PIN).step(UNPIN));
  }
}
