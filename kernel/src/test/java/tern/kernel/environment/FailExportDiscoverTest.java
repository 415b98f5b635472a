package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.disabled;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Repair;
import tern.kernel.cache.DirAuth;

final class FailExportDiscoverTest {
  private static final Event.AtRank LOST = new Event.FailExportDiscover(R2, R1);

  /// Returns a scene in which rank 2 looks up /a while the cancel from rank 1 is in flight.
  private static Fixture cancelled(String shape, Repair... repairs) {
    return Fixture.of(shape, repairs)
        .then(
            new Event.ExportDir(R1, A, R2),
            new Event.RemoteWaiter(R1, A),
            new Event.FindStaleExportFreeze(R1, A),
            new Event.HandleExportDiscover(R2, R1));
  }

  @Test
  void aFailedLookUpOfThePathAbortsTheImporter() {
    assertEquals(died(Assertion.HandleExportDiscoverPath), cancelled("awayRenames").step(LOST));
  }

  @Test
  void withAwaitCancelAFailedLookUpEndsTheImport() {
    var scene = cancelled("awayRenames", Repair.AwaitCancel);
    assertEquals(taken(scene.at(R2).withImports(TreeMap.empty())), scene.step(LOST));
  }

  @Test
  void theLookUpCannotFailBeforeTheExporterCancels() {
    var scene =
        Fixture.of("awayRenames")
            .then(new Event.ExportDir(R1, A, R2), new Event.HandleExportDiscover(R2, R1));
    assertEquals(disabled("cancel.type = \"MExportDirCancel\""), scene.step(LOST));
  }

  @Test
  void theLookUpCannotFailIfItAsksTheExporter() {
    var scene =
        cancelled("awayRenames")
            .with(R2, m -> m.withDirfrag(Fixture.ROOT, f -> f.withDirAuth(DirAuth.sole(R1))));
    assertEquals(disabled("p \\notin {owner[1], owner[2]}"), scene.step(LOST));
  }

  @Test
  void aPathCannotFailWithoutRenames() {
    assertEquals(disabled("Tree.settings.renames"), cancelled("away").step(LOST));
  }
}
