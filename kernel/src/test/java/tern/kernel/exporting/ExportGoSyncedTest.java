package tern.kernel.exporting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.send;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Transition;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;

final class ExportGoSyncedTest {
  private static final Event.AtRank SYNCED = new Event.ExportGoSynced(R0);
  private static final Event.AtRank SAFE = new Event.JournalSafe(R0);
  private static final Transition NOT_DUE = disabled("journal[i].kind \\in kinds");

  private static Fixture warned(String shape) {
    return Fixture.of(shape)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R0, m -> !m.journal().isEmpty());
  }

  private static Mds synced(Fixture scene) {
    return scene.at(R0).withJournal(Vector.empty());
  }

  @Test
  void theSubtreeIsSentWithItsReplicaMapsOnceAllBystandersAreWarned() {
    var scene = warned("bound");
    var expected =
        synced(scene)
            .withExport(A, new Export.Exporting(R1, 1, TreeSet.of(ROOT), TreeSet.of(R2)))
            .withDirfrag(A, f -> f.withDirAuth(new DirAuth(R0, R1)));
    var tree =
        new Message.MExportDir(
            1,
            1,
            1,
            A,
            1,
            TreeSet.of(B),
            TreeMap.of(A, TreeMap.of(R1, 1, R2, 1)),
            TreeSet.empty(),
            TreeMap.empty());
    assertEquals(taken(expected, send(R1, tree)), scene.step(SYNCED));
  }

  @Test
  void theExportIncludesEveryDirfragOfTheSubtree() {
    var scene = warned("nested").then(SYNCED);
    var tree = (Message.MExportDir) scene.channel(R0, R1).last();
    assertEquals(TreeMap.of(A, TreeMap.of(R1, 1), B, TreeMap.empty()), tree.replicas());
  }

  @Test
  void laterEntriesMayCompleteBeforeTheSyncButOnlyInOrder() {
    var sync = new Entry.ExportGo(A, 1);
    var map = new Entry.ESubtreeMap(warned("one").at(R0).durable(), TreeSet.empty());
    var export = new Entry.EExport(A, TreeSet.empty());
    var scene = warned("one").with(R0, m -> m.withJournal(Vector.of(sync, map, export)));
    assertEquals(Vector.of(SYNCED, SAFE), Enabled.tasks(scene.at(R0)).take(2));
    assertEquals(taken(scene.at(R0).withJournal(Vector.of(sync, export))), scene.step(SAFE));
    assertEquals(NOT_DUE, scene.step(new Event.ExportLoggedFinish(R0)));
  }

  @Test
  void theSyncWaitsForEarlierEntries() {
    var map = new Entry.ESubtreeMap(warned("one").at(R0).durable(), TreeSet.empty());
    var scene = warned("one").with(R0, m -> m.withJournal(m.journal().prepend(map)));
    assertEquals(NOT_DUE, scene.step(SYNCED));
  }

  @Test
  void aSyncForAnAttemptThatIsOverIsDropped() {
    var other = warned("one").with(R0, m -> m.withJournal(Vector.of(new Entry.ExportGo(A, 2))));
    assertEquals(taken(synced(other)), other.step(SYNCED));
    var over = warned("one").with(R0, m -> m.withExports(TreeMap.empty()));
    assertEquals(taken(synced(over)), over.step(SYNCED));
  }

  @Test
  void aSyncInAnotherPhaseAbortsTheExporter() {
    var e = new Export.Freezing(R1, 1, TreeSet.empty(), /* remoteWaiters= */ false);
    var scene = warned("one").with(R0, m -> m.withExport(A, e));
    assertEquals(died(Assertion.ExportGoSyncedState), scene.step(SYNCED));
  }

  @Test
  void aSubtreeThatIsNotFrozenAbortsTheExporter() {
    var scene = warned("one").with(R0, m -> m.withDirfrag(A, f -> f.withFreeze(A, false)));
    assertEquals(died(Assertion.ExportGoSyncedRoot), scene.step(SYNCED));
  }
}
