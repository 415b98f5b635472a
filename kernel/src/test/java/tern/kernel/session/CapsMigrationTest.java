package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.C2;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.session.Session.State;

/// Tests that a cap migrates with its directory.
final class CapsMigrationTest {
  private static final Event.AtRank TAKE = new Event.HandleExportDir(R1, R0);
  private static final Event.AtRank LOGGED = new Event.ImportLoggedStart(R1);
  private static final Event.AtRank ACK = new Event.HandleExportAck(R0, R1);
  private static final Event.AtRank LEFT = new Event.ExportLoggedFinish(R0);
  private static final Event.AtRank FINISH = new Event.HandleExportFinish(R1, R0);

  private static Fixture sent(String shape, Repair... repairs) {
    return Fixture.of(shape, repairs)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R0, m -> m.exports().get(A).exists(Export.Exporting.class::isInstance));
  }

  private static Fixture acknowledged(Repair... repairs) {
    return sent("client", repairs).then(TAKE, LOGGED);
  }

  private static SessionMap clients(Fixture scene, Rank r) {
    return scene.at(r).sessionMap();
  }

  private static TreeMap<Client, Cap> cap(Fixture scene, Rank r) {
    return clients(scene, r).capsOn(A);
  }

  @Test
  void theExportCarriesTheFutureStateOfTheCap() {
    var tree = (Message.MExportDir) sent("client").channel(R0, R1).last();
    assertEquals(TreeMap.of(A, TreeMap.of(C1, new Cap.Exported(1, 1, 1, 1))), tree.caps());
    assertEquals(
        TreeMap.of(C1, SampleCaps.ISSUED),
        cap(sent("client"), R0),
        "it stays as it is until the end");
  }

  @Test
  void capsOutsideTheSubtreeAreNotExported() {
    var tree = (Message.MExportDir) sent("clientPair").channel(R0, R1).last();
    assertEquals(TreeSet.of(A), tree.caps().keySet());
  }

  @Test
  void theFileIsPinnedAndNoCapIsThereBeforeTheImportIsDurable() {
    var scene = sent("client").then(TAKE);
    assertEquals(TreeMap.of(A, 1), clients(scene, R1).importingCaps());
    assertEquals(TreeMap.empty(), cap(scene, R1));
    var exports = TreeMap.of(A, TreeMap.of(C1, new Cap.Exported(1, 1, 1, 1)));
    assertEquals(
        new Import.LoggingStart(R0, 1, TreeSet.empty(), TreeSet.empty(), exports),
        scene.at(R1).importOf(A));
  }

  @Test
  void theImporterMakesACapAndNamesItButTellsTheClientNothing() {
    var scene = acknowledged();
    assertEquals(TreeMap.of(C1, SampleCaps.IMPORTING), cap(scene, R1));
    var ack = (Message.MExportDirAck) scene.channel(R1, R0).last();
    assertEquals(TreeMap.of(A, TreeMap.of(C1, new Cap.Imported(1, 1, 1, 1))), ack.imported());
    assertEquals(Vector.of(new Call.SessionOpen()), clients(scene, R1).session(C1).outbox());
  }

  @Test
  void anImportLeavesAnExistingCapUnchanged() {
    var known = new Cap(/* capId= */ 4, /* seq= */ 7, /* mseq= */ 2, /* importing= */ false);
    var scene =
        sent("client")
            .then(TAKE)
            .with(R1, m -> m.withSessionMap(m.sessionMap().withCaps(A, TreeMap.of(C1, known))))
            .then(LOGGED);
    assertEquals(TreeMap.of(C1, known), cap(scene, R1));
    var ack = (Message.MExportDirAck) scene.channel(R1, R0).last();
    assertEquals(TreeMap.of(A, TreeMap.of(C1, new Cap.Imported(4, 8, 1, 1))), ack.imported());
  }

  @Test
  void theExporterRemembersTheImportedCapsAndFinallyTellsTheClient() {
    var imported = TreeMap.of(A, TreeMap.of(C1, new Cap.Imported(1, 1, 1, 1)));
    var scene = acknowledged().then(ACK);
    assertEquals(
        new Export.LoggingFinish(R1, 1, TreeSet.of(ROOT), TreeSet.empty(), imported),
        scene.at(R0).exportOf(A));
    var left = scene.then(LEFT);
    assertEquals(TreeMap.empty(), cap(left, R0));
    assertEquals(
        Vector.of(new Call.CapExport(A, 1, 0, new Cap.Peer(1, 1, 1, R1, 1))),
        left.line(C1, R0).down());
    assertEquals(1, clients(left, R0).session(C1).pushSeq());
  }

  @Test
  void aClientWithoutASessionIsNotTold() {
    var scene =
        acknowledged()
            .then(ACK)
            .with(R0, m -> m.withSessionMap(m.sessionMap().remove(C1)))
            .then(LEFT);
    assertEquals(Vector.empty(), scene.line(C1, R0).down());
    assertEquals(TreeMap.empty(), cap(scene, R0));
  }

  @Test
  void aCapOfWhichTheImporterHasNotHeardAbortsTheExporter() {
    var scene =
        acknowledged()
            .then(ACK)
            .with(
                R0,
                m ->
                    m.withSessionMap(
                        m.sessionMap()
                            .withCaps(
                                A, TreeMap.of(C1, SampleCaps.ISSUED, C2, SampleCaps.ISSUED))));
    assertEquals(died(Assertion.FinishExportInodeCapsPeer), scene.step(LEFT));
  }

  @Test
  void theImporterTellsTheClientTheCapsOriginAndReleasesTheSession() {
    var scene = acknowledged().then(ACK, LEFT, FINISH);
    assertEquals(TreeMap.of(C1, SampleCaps.MIGRATED), cap(scene, R1));
    var session = clients(scene, R1).session(C1);
    assertEquals(
        Vector.of(
            new Call.SessionOpen(), new Call.CapImport(A, 1, 1, 1, new Cap.Peer(1, 1, 0, R0, 1))),
        session.outbox());
    assertEquals(0, session.importing());
    assertEquals(1, session.pushSeq());
    assertEquals(TreeMap.empty(), clients(scene, R1).importingCaps());
  }

  @Test
  void aCapThatIsMissingAtTheFinishAbortsTheImporter() {
    var scene =
        acknowledged()
            .with(R1, m -> m.withSessionMap(m.sessionMap().withCaps(A, TreeMap.empty())))
            .then(ACK, LEFT);
    assertEquals(died(Assertion.ImportFinishCap), scene.step(FINISH));
  }

  @Test
  void messagesToAClientAreQueuedUntilItConnects() {
    var scene = acknowledged().then(ACK, LEFT, FINISH, new Event.ClientHandleCaps(C1, R0));
    assertEquals(Vector.of(new Call.RequestOpen()), scene.line(C1, R1).up());
    assertEquals(Vector.empty(), scene.line(C1, R1).down());
    var connected = scene.then(new Event.HandleClientSession(R1, C1));
    assertEquals(
        Vector.of(
            new Call.SessionOpen(), new Call.CapImport(A, 1, 1, 1, new Cap.Peer(1, 1, 0, R0, 1))),
        connected.line(C1, R1).down());
    assertEquals(
        Vector.empty(), connected.at(R1).journal().filter(Entry.ESession.class::isInstance));
  }

  @Test
  void afterTheMigrationImporterAndClientAgreeOnTheCap() {
    var end = sent("client").rest();
    assertEquals(TreeMap.of(C1, SampleCaps.MIGRATED), cap(end, R1));
    assertEquals(
        TreeMap.of(A, TreeMap.of(R1, SampleCaps.atClient(SampleCaps.MIGRATED))), end.at(C1).caps());
    assertEquals(TreeMap.of(A, R1), end.at(C1).authCap());
  }

  @Test
  void aFileWithAnArrivingCapIsNotTrimmed() {
    var map = clients(sent("client").then(TAKE), R1);
    assertEquals(true, map.keeps(A));
    assertFalse(map.keeps(ROOT));
  }

  /// Crashes the exporter while the importer waits for its finish message, and lets it recover.
  private static Fixture reversed(Fixture scene) {
    return scene
        .then(new Event.Halt(R0), new Event.PublishFailed(R0))
        .then(new Event.HandleMdsMap(R1, 1), new Event.PublishReplay(R0))
        .rest();
  }

  @Test
  void aReversedImportLeavesItsCapsPinsAndMarksBehind() {
    var end = reversed(acknowledged());
    assertEquals(TreeMap.empty(), end.at(R1).imports());
    assertEquals(TreeMap.of(C1, SampleCaps.IMPORTING), cap(end, R1));
    assertEquals(TreeMap.of(A, 1), clients(end, R1).importingCaps());
    assertEquals(1, clients(end, R1).session(C1).importing());
    assertEquals(1, end.at(R1).importing());
  }

  @Test
  void anImportThatReleasesItsSessionsLeavesASessionThatEndsInAnEviction() {
    var end = reversed(acknowledged(Repair.ReleaseSessions));
    assertEquals(TreeMap.empty(), cap(end, R1));
    assertEquals(TreeMap.empty(), clients(end, R1).importingCaps());
    assertEquals(TreeMap.empty(), clients(end, R1).sessions());
    assertEquals(TreeSet.of(C1), clients(end, R1).evicted());
    assertEquals(0, end.at(R1).importing());
  }

  @Test
  void anImportThatClosesItsSessionsLeavesNothingAtAll() {
    var end = reversed(acknowledged(Repair.ReleaseSessions, Repair.CloseForcedSessions));
    assertEquals(TreeMap.empty(), clients(end, R1).sessions());
    assertEquals(TreeMap.empty(), clients(end, R1).durable());
  }

  @Test
  void aSessionThatTheClientKnowsSurvivesAReversedImport() {
    var taken = sent("clientKnown", Repair.ReleaseSessions, Repair.CloseForcedSessions);
    var end = reversed(taken.then(TAKE, LOGGED));
    assertEquals(State.OPEN, clients(end, R1).session(C1).state());
  }
}
