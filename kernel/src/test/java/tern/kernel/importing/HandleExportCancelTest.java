package tern.kernel.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Late;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Repair;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.cache.Pin;

final class HandleExportCancelTest {
  private static final Event.AtRank CANCEL = new Event.HandleExportCancel(R1, R0);

  private static Fixture in(Class<? extends Import> phase, Repair... repairs) {
    Predicate<Mds> there = m -> m.imports().get(A).exists(phase::isInstance);
    return Fixture.of("bound", repairs).then(new Event.ExportDir(R0, A, R1)).until(R1, there);
  }

  /// Returns a scene with the importer's state from `scene`, in which only a cancel is in flight.
  private static Fixture cancelled(Fixture scene, int tid) {
    return Fixture.of("bound", scene.model().repairs().toJavaArray(Repair[]::new))
        .with(R1, _ -> scene.at(R1))
        .mail(R0, R1, new Message.MExportDirCancel(1, 1, 1, A, tid));
  }

  private static Mds forgotten(Fixture scene) {
    return scene.at(R1).withImports(TreeMap.empty());
  }

  @Test
  void aCancelRemovesADiscoveringImport() {
    var scene = cancelled(in(Import.Discovering.class), 1);
    assertEquals(taken(forgotten(scene)), scene.step(CANCEL));
  }

  @Test
  void aCancelUnpinsTheInodeOfADiscoveredImport() {
    var scene = cancelled(in(Import.Discovered.class), 1);
    assertEquals(taken(forgotten(scene).unpin(A, Pin.IMPORTING)), scene.step(CANCEL));
  }

  private static Mds unpinned(Mds m) {
    return m.unpin(B, Pin.STICKY).withDirfrag(A, f -> f.unflag(Flag.IMPORTING));
  }

  @Test
  void aCancelUnpinsTheBoundsOfAPreppingImport() {
    var scene = cancelled(in(Import.Prepping.class), 1);
    assertEquals(taken(unpinned(forgotten(scene))), scene.step(CANCEL));
  }

  @Test
  void aCancelUnfreezesAndMergesAPreppedImportAndDropsDelayedExpires() {
    var late = new Late(R2, new Message.MCacheExpire(1, 1, 1, A, A, 1));
    var scene =
        cancelled(in(Import.Prepped.class), 1)
            .with(R1, m -> m.withDelayedExpires(TreeMap.of(A, Vector.of(late))));
    var expected =
        unpinned(forgotten(scene))
            .withDelayedExpires(TreeMap.empty())
            .withDirfrag(B, f -> f.unflag(Flag.IMPORTBOUND))
            .withDirfrag(A, f -> f.withDirAuth(DirAuth.INHERIT).withFreeze(Dir.NONE, false));
    assertEquals(taken(expected), scene.step(CANCEL));
  }

  @Test
  void aCancelForAnUnknownImportAbortsTheImporterUnlessItIsIgnored() {
    var unknown = new Message.MExportDirCancel(1, 1, 1, A, 1);
    var seed = Fixture.of("one").mail(R0, R1, unknown);
    assertEquals(died(Assertion.HandleExportCancelUnknown), seed.step(CANCEL));
    var repaired = Fixture.of("one", Repair.IgnoreUnknownCancel).mail(R0, R1, unknown);
    assertEquals(taken(repaired.at(R1)), repaired.step(CANCEL));
  }

  @Test
  void aCancelOfAnySenderOrAttemptAppliesWithoutMatchCancel() {
    var seed = cancelled(in(Import.Discovering.class), 9);
    assertEquals(taken(forgotten(seed)), seed.step(CANCEL));
    var repaired = cancelled(in(Import.Discovering.class, Repair.MatchCancel), 9);
    assertEquals(taken(repaired.at(R1)), repaired.step(CANCEL));
    var other = new Import.Discovering(R2, 1);
    var from =
        cancelled(in(Import.Discovering.class, Repair.MatchCancel), 1)
            .with(R1, m -> m.withImport(A, other));
    assertEquals(taken(from.at(R1)), from.step(CANCEL));
  }

  /// Returns a scene in which the importer's resolve messages wait for the import to end.
  private static Fixture pending(Class<? extends Import> phase, Repair... repairs) {
    return cancelled(in(phase, repairs), 1)
        .with(R1, m -> m.withRecovery(m.recovery().withResolvesPending(true)));
  }

  private static boolean isPending(Fixture scene) {
    return scene.then(CANCEL).at(R1).recovery().resolvesPending();
  }

  @Test
  void aCancelSendsPendingResolvesInPreppingAndInEarlierPhasesOnlyIfRepaired() {
    assertFalse(isPending(pending(Import.Prepping.class)));
    assertTrue(isPending(pending(Import.Discovering.class)));
    assertTrue(isPending(pending(Import.Discovered.class)));
    assertFalse(isPending(pending(Import.Discovering.class, Repair.SendPendingResolves)));
    assertFalse(isPending(pending(Import.Discovered.class, Repair.SendPendingResolves)));
  }

  @Test
  void aCancelAfterTheDataHaveArrivedAbortsTheImporter() {
    var scene = cancelled(in(Import.LoggingStart.class), 1);
    assertEquals(died(Assertion.HandleExportCancelState), scene.step(CANCEL));
  }

  @Test
  void anUncachedInodeAbortsTheImporter() {
    var scene =
        cancelled(in(Import.Discovered.class), 1).with(R1, m -> m.withInodes(m.inodes().remove(A)));
    assertEquals(died(Assertion.HandleExportCancelInode), scene.step(CANCEL));
  }

  @Test
  void anUncachedSubtreeAbortsTheImporter() {
    var prepping =
        cancelled(in(Import.Prepping.class), 1).with(R1, m -> m.withCache(m.cache().remove(A)));
    assertEquals(died(Assertion.HandleExportCancelDir), prepping.step(CANCEL));
    var prepped =
        cancelled(in(Import.Prepped.class), 1).with(R1, m -> m.withCache(m.cache().remove(A)));
    assertEquals(died(Assertion.HandleExportCancelDir), prepped.step(CANCEL));
  }

  @Test
  void aPreppedSubtreeThatTheImporterAlreadyOwnsAbortsIt() {
    var scene =
        cancelled(in(Import.Prepped.class), 1)
            .with(R1, m -> m.withDirfrag(A, f -> f.withAuth(true, TreeMap.empty(), 0)));
    assertEquals(died(Assertion.ImportReverseUnfreezeAuth), scene.step(CANCEL));
  }
}
