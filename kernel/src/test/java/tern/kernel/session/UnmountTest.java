package tern.kernel.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.C1;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.importing.Import;
import tern.kernel.session.Session.State;

/// Tests a client that closes its sessions while its cap migrates.
final class UnmountTest {
  private static final Event UNMOUNT = new Event.ClientUnmount(C1);
  private static final Event.AtRank ASKED = new Event.HandleClientSession(R1, C1);

  private static Fixture mounted(Repair... repairs) {
    var plain = Fixture.of("clientKnown", repairs).model();
    var model = plain.within(plain.bounds().with(Budget.Kind.UNMOUNTS, 1));
    return new Fixture(model, Cluster.initial(model));
  }

  /// Returns a scene in which rank 1 has acknowledged the import, which marks the client's session.
  private static Fixture importing(Repair... repairs) {
    return mounted(repairs)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R1, m -> m.imports().get(A).exists(Import.Acking.class::isInstance));
  }

  private static Fixture reversed(Repair... repairs) {
    return importing(repairs)
        .then(UNMOUNT, ASKED, new Event.Halt(R0), new Event.PublishFailed(R0))
        .rest();
  }

  @Test
  void onlyAClientThatMayUnmountCountsMessages() {
    var export = new Event.ExportDir(R0, A, R1);
    assertEquals(TreeMap.of(R0, 1, R1, 1), mounted().then(export).rest().at(C1).pushes());
    assertEquals(TreeMap.empty(), Fixture.of("clientKnown").then(export).rest().at(C1).pushes());
  }

  @Test
  void clientUnmountDropsItsCapsAndAsksEachRank() {
    var scene = mounted().then(UNMOUNT);
    assertEquals(TreeMap.empty(), scene.at(C1).caps());
    assertEquals(Vector.of(new Call.RequestClose(0)), scene.line(C1, R0).up());
    assertEquals(Vector.of(new Call.RequestClose(0)), scene.line(C1, R1).up());
  }

  @Test
  void theClientEndsWithItsLastSession() {
    var scene = mounted().then(UNMOUNT, ASKED);
    assertEquals(State.CLOSING, scene.at(R1).sessionMap().session(C1).state());
    assertFalse(scene.at(C1).gone());
    assertTrue(scene.rest().at(C1).gone());
    assertEquals(TreeMap.empty(), scene.rest().at(R0).sessionMap().caps());
  }

  @Test
  void aRequestWithAnotherCountIsIgnored() {
    var scene = mounted().says(C1, R1, new Call.RequestClose(1));
    assertEquals(taken(scene.at(R1)), scene.step(ASKED));
  }

  @Test
  void aMarkedSessionClosesWhenTheImportMessageHasMadeTheClientAskAgain() {
    var scene = importing().then(UNMOUNT);
    assertEquals(taken(scene.at(R1)), scene.step(ASKED));
    var told =
        scene.then(
            ASKED,
            new Event.HandleExportAck(R0, R1),
            new Event.ExportLoggedFinish(R0),
            new Event.HandleExportFinish(R1, R0),
            new Event.ClientHandleCaps(C1, R1));
    assertEquals(
        Vector.of(new Call.RequestClose(1), new Call.CapRelease(A, 1, 1)), told.line(C1, R1).up());
    assertTrue(told.rest().at(C1).gone());
  }

  @Test
  void afterAReversedImportTheUnmountEndsOnlyIfTheRequestWasKept() {
    assertEquals(TreeSet.of(R1), reversed(Repair.ReleaseSessions).at(C1).sessions().keySet());
    assertTrue(reversed(Repair.ReleaseSessions, Repair.DeferClose).at(C1).gone());
  }
}
