package tern.kernel.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Context;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

final class EarlyTrimmingTest {
  /// Returns a cluster whose exporter has failed while the import of /a is in the given phase.
  private static Fixture lost(String shape, Class<? extends Import> phase) {
    return Fixture.of(shape)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R1, m -> m.imports().get(A).exists(phase::isInstance))
        .then(new Event.Halt(R0), new Event.PublishFailed(R0));
  }

  private static Vector<String> toBystander(Fixture scene) {
    return scene.channel(R1, R2).map(message -> message.getClass().getSimpleName());
  }

  /// Checks that only the step `trimming` drops the bound, and that its expire precedes the notify.
  private static void assertExpiresFirst(Fixture scene, Event plain, Event trimming) {
    assertTrue(scene.cluster().enabled(scene.model()).contains(trimming));
    var kept = scene.then(plain);
    assertEquals(Vector.of("MExportDirNotify"), toBystander(kept));
    assertTrue(kept.at(R1).holds(B));
    var trimmed = scene.then(trimming);
    assertEquals(Vector.of("MCacheExpire", "MExportDirNotify"), toBystander(trimmed));
    assertFalse(trimmed.at(R1).holds(B));
    assertEquals(kept.channel(R1, R2).last(), trimmed.channel(R1, R2).last());
    assertEquals(kept.cluster().budget().trims() - 1, trimmed.cluster().budget().trims());
  }

  @Test
  void handleMdsMapAndTrimExpiresTheBoundBeforeItNotifiesItsOwner() {
    assertExpiresFirst(
        lost("bound", Import.LoggingStart.class),
        new Event.HandleMdsMap(R1, 1),
        new Event.HandleMdsMapAndTrim(R1, 1));
  }

  @Test
  void handleMdsMapAndTrimNeedsAnUnusedReplica() {
    assertEquals(
        disabled("IsEarly(t, plain)"),
        lost("watched", Import.LoggingStart.class).step(new Event.HandleMdsMapAndTrim(R1, 1)));
  }

  @Test
  void handleResolveAndTrimExpiresTheBoundBeforeItNotifiesItsOwner() {
    var scene =
        lost("bound", Import.Acking.class).until(R0, m -> m.state() == MdsMap.State.RESOLVE);
    scene = scene.then(new Event.HandleMdsMap(R1, scene.cluster().maps().get(R1).get().size()));
    assertExpiresFirst(
        scene, new Event.HandleResolve(R1, R0), new Event.HandleResolveAndTrim(R1, R0));
  }

  @Test
  void handleExportNotifyAckAndTrimExpiresBeforeAQueuedContextRuns() {
    var last = new Event.HandleExportNotifyAckAndTrim(R0, R2);
    var scene =
        Fixture.of("bound")
            .then(new Event.ExportDir(R0, A, R1))
            .until(R0, m -> m.exports().get(A).exists(Export.Notifying.class::isInstance))
            .then(new Event.HandleExportNotify(R2, R0));
    assertEquals(disabled("IsEarly(t, plain)"), scene.step(last));
    var trimmed =
        scene.with(R0, m -> m.withContexts(Vector.of(new Context.ExportFrozen(A, 1)))).then(last);
    assertTrue(trimmed.at(R0).draining());
    assertFalse(trimmed.at(R0).holds(B));
    assertTrue(trimmed.channel(R0, R2).last() instanceof Message.MCacheExpire);
  }
}
