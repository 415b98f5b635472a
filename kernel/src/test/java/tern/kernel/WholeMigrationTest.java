package tern.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Input.NOTHING;

import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Test;
import tern.kernel.Transition.Taken;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Replay.Standing;

/// One migration from top to bottom, with nothing but [Kernel#step]. The test plays the network and
/// the disks. Its comments name the steps of `OneMigration.tla`.
final class WholeMigrationTest {
  private static final Model MODEL = Model.of(Shapes.named("one"), Budget.NONE, TreeSet.empty());
  private static final Rank EXPORTER = new Rank(0);
  private static final Rank IMPORTER = new Rank(1);
  private static final Dir A = new Dir("/a");

  @Test
  void aSubtreeMovesFromOneRankToAnother() {
    var start = Cluster.initial(MODEL);

    // Offer: the exporter names the directory.
    var ex = step(start.rank(EXPORTER), new Event.ExportDir(EXPORTER, A, IMPORTER), NOTHING);
    assertInstanceOf(Export.Discovering.class, ex.next().exportOf(A));

    // LookUpPath, FindPath: the importer asks where that is, and then accepts.
    var im =
        step(start.rank(IMPORTER), new Event.HandleExportDiscover(IMPORTER, EXPORTER), sentBy(ex));
    ex = step(ex.next(), new Event.HandleDiscover(EXPORTER, IMPORTER), sentBy(im));
    im = step(im.next(), new Event.HandleDiscoverReply(IMPORTER, EXPORTER), sentBy(ex));
    im = step(im.next(), new Event.ResumeExportDiscover(IMPORTER), NOTHING);
    assertInstanceOf(Import.Discovered.class, im.next().importOf(A));

    // Freeze, SendBounds, Prepare: the subtree stops changing, and both know where it ends.
    ex = step(ex.next(), new Event.HandleExportDiscoverAck(EXPORTER, IMPORTER), sentBy(im));
    ex = step(ex.next(), new Event.ExportFrozen(EXPORTER), NOTHING);
    im = step(im.next(), new Event.HandleExportPrep(IMPORTER, EXPORTER), sentBy(ex));
    assertTrue(ex.next().dirfrag(A).frozen() && im.next().dirfrag(A).frozen());

    // Warn, SendData, TakeData: there is no bystander, so the data follow a sync of the journal.
    ex = step(ex.next(), new Event.HandleExportPrepAck(EXPORTER, IMPORTER), sentBy(im));
    ex = step(ex.next(), new Event.ExportGoSynced(EXPORTER), NOTHING);
    im = step(im.next(), new Event.HandleExportDir(IMPORTER, EXPORTER), sentBy(ex));
    assertFalse(im.next().durable().containsKey(A));

    // LogImportStart, TakeAck: both journals have the subtree, but the exporter still owns it.
    im = step(im.next(), new Event.ImportLoggedStart(IMPORTER), NOTHING);
    ex = step(ex.next(), new Event.HandleExportAck(EXPORTER, IMPORTER), sentBy(im));
    assertEquals(Standing.AMBIGUOUS, im.next().durable().get(A).get());
    assertEquals(Standing.OWNED, ex.next().durable().get(A).get());

    // LogExport, the commit: from here on the importer owns the subtree, whichever rank crashes.
    ex = step(ex.next(), new Event.ExportLoggedFinish(EXPORTER), NOTHING);
    assertFalse(ex.next().durable().containsKey(A));

    // EndImport, LogImportFinish: the importer serves the subtree, and records the outcome.
    im = step(im.next(), new Event.HandleExportFinish(IMPORTER, EXPORTER), sentBy(ex));
    assertTrue(im.next().dirfrag(A).auth() && !im.next().dirfrag(A).frozen());
    im = step(im.next(), new Event.JournalSafe(IMPORTER), NOTHING);
    assertEquals(Standing.OWNED, im.next().durable().get(A).get());
    assertTrue(ex.next().exports().isEmpty() && im.next().imports().isEmpty());
  }

  private static Taken step(Mds rank, Event.AtRank event, Input input) {
    return assertInstanceOf(Taken.class, Kernel.step(MODEL.rules(), rank, event, input));
  }

  /// Returns the one message that a step has sent, as the input of its receiver.
  private static Input sentBy(Taken step) {
    return new Input.Mail(assertInstanceOf(Effect.Send.class, step.effects().single()).message());
  }
}
