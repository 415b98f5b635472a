package tern.kernel.exporting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;

import io.vavr.collection.Set;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Repair;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.queue.ExportBase;
import tern.kernel.queue.Queued;

/// Tests that a subtree that is too large is exported in parts.
final class SplitExportTest {
  private static final Dir C = new Dir("/a/c");
  private static final Event ASK = new Event.ExportDirNicely(R0, A, R1);

  private static Fixture split() {
    return Fixture.of("split").then(ASK);
  }

  private static Fixture cancelled(Fixture scene, Dir part) {
    return scene
        .then(new Event.RemoteWaiter(R0, part))
        .then(new Event.FindStaleExportFreeze(R0, part));
  }

  @Test
  void aSplitStartsThePartsAndCancelsTheWholeInOneStep() {
    var m = split().at(R0);
    assertEquals(
        TreeMap.of(
            B, new Export.Discovering(R1, 2, TreeSet.of(ROOT, A), /* remoteWaiters= */ false),
            C, new Export.Discovering(R1, 3, TreeSet.of(ROOT, A), /* remoteWaiters= */ false)),
        m.exports());
    assertFalse(m.dirfrag(A).state().contains(Flag.EXPORTING));
    assertEquals(2, m.dirfrag(A).authPins());
    assertEquals(2 * 1801, m.exportQueue().exporting());
    assertEquals(0, m.exportQueue().locking());
    assertEquals(
        TreeMap.of(1, new ExportBase(A, R1, 2, 1, /* restart= */ false)), m.exportQueue().splits());
    assertEquals(TreeMap.of(B, 1, C, 1), m.exportQueue().parents());
  }

  @Test
  void anEmptyDirfragIsAPartOnlyWithoutSkipEmptyParts() {
    assertEquals(TreeSet.of(B, C), partsIfEmpty(B));
    assertEquals(TreeSet.of(C), partsIfEmpty(B, Repair.SkipEmptyParts));
  }

  private static Set<Dir> partsIfEmpty(Dir d, Repair... repairs) {
    return emptied(Fixture.of("split", repairs), d).then(ASK).at(R0).exports().keySet();
  }

  private static Fixture emptied(Fixture scene, Dir d) {
    return scene.with(R0, m -> m.withDirfrag(d, f -> f.flag(Flag.EMPTY)));
  }

  @Test
  void skipEmptyPartsLeavesThrashExportsUnchanged() {
    var scene = emptied(Fixture.of("thrash", Repair.SkipEmptyParts), B);
    var begun = scene.then(new Event.ExportDir(R0, A, R1));
    assertTrue(begun.at(R0).dirfrag(A).state().contains(Flag.AUXSUBTREE));
  }

  @Test
  void theRestIsExportedAfterTheParts() {
    var scene = split().until(R0, m -> m.exports().containsKey(A));
    var m = scene.at(R0);
    assertEquals(TreeSet.of(A), m.exports().keySet());
    assertEquals(2802, m.exportQueue().exporting());
    assertEquals(TreeMap.empty(), m.exportQueue().splits());
    assertFalse(scene.rest().at(R0).dirfrag(A).auth());
  }

  @Test
  void theRestIsNotExportedIfAllPartsAreCancelled() {
    var scene = cancelled(cancelled(split(), B), C);
    var m = scene.at(R0);
    assertEquals(TreeMap.empty(), m.exports());
    assertEquals(TreeMap.empty(), m.exportQueue().splits());
    assertEquals(Vector.empty(), m.exportQueue().entries());
    assertEquals(0, m.exportQueue().exporting());
  }

  @Test
  void aCancelledPartIsTriedAgainWithTheRest() {
    var scene = cancelled(split(), B);
    assertEquals(1, scene.at(R0).exportQueue().splits().get(1).get().pending());
    var again = scene.until(R0, m -> m.exports().containsKey(B));
    assertEquals(TreeMap.of(B, 4), again.at(R0).exportQueue().parents());
    var rest = again.until(R0, m -> m.exports().containsKey(A));
    assertEquals(2802, rest.at(R0).exportQueue().exporting());
  }

  @Test
  void theSplitStopsAtTheFirstPartThatReachesTheLimit() {
    var scene = Fixture.of("split").then(new Event.HandleConfChange(R0, 1500), ASK);
    assertEquals(TreeSet.of(B), scene.at(R0).exports().keySet());
  }

  @Test
  void aSubtreeWithinTheLimitIsExportedWhole() {
    var scene = Fixture.of("split").then(new Event.HandleConfChange(R0, 7000), ASK);
    assertEquals(TreeSet.of(A), scene.at(R0).exports().keySet());
    assertEquals(2802 + 2 * 1801, scene.at(R0).exportQueue().exporting());
  }

  @Test
  void anIdlePartOfASmallEnoughTreeIsExportedSeparately() {
    var scene = Fixture.of("splitNested").then(new Event.ExportDir(R0, B, R1), ASK);
    assertEquals(TreeSet.of(B, C), scene.at(R0).exports().keySet());
    assertEquals(TreeMap.of(C, 2), scene.at(R0).exportQueue().parents());
  }

  @Test
  void aPartCountsAsLockingUntilItHasItsLocks() {
    var locked = Fixture.of("split").then(new Event.TakeLock(R0, C), ASK);
    assertEquals(new Export.Locking(R1, 3, TreeSet.of(ROOT, A)), locked.at(R0).exportOf(C));
    assertEquals(1, locked.at(R0).exportQueue().locking());
    var begun = locked.then(new Event.ReleaseLock(R0, C));
    assertTrue(begun.at(R0).exportOf(C) instanceof Export.Discovering);
    assertEquals(0, begun.at(R0).exportQueue().locking());
  }

  @Test
  void theRestOfASplitGoesToTheFrontOfTheQueue() {
    var scene =
        split()
            .then(new Event.HandleConfChange(R0, 1500))
            .with(R0, m -> m.withExportQueue(m.exportQueue().enqueue(ROOT, R1)))
            .until(R0, m -> m.exportQueue().splits().isEmpty());
    assertEquals(Vector.of(new Queued(ROOT, R1)), scene.at(R0).exportQueue().entries());
    assertEquals(TreeSet.of(A), scene.at(R0).exports().keySet());
  }
}
