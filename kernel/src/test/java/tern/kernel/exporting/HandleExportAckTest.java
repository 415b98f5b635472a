package tern.kernel.exporting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.B;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.died;
import static tern.kernel.Fixture.taken;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.cache.DirAuth;
import tern.kernel.journal.Entry;

final class HandleExportAckTest {
  private static final Event.AtRank ACK = new Event.HandleExportAck(R0, R1);

  private static Fixture exporting() {
    return Fixture.of("bound")
        .then(new Event.ExportDir(R0, A, R1))
        .until(R0, m -> m.exports().get(A).exists(Export.Exporting.class::isInstance));
  }

  private static Fixture acknowledged(int tid) {
    return exporting().mail(R1, R0, new Message.MExportDirAck(1, 1, 1, A, tid, TreeMap.empty()));
  }

  private static Mds logging(Fixture scene) {
    return scene
        .at(R0)
        .withExport(A, new Export.LoggingFinish(R1, 1, TreeSet.of(ROOT), TreeSet.of(R2)))
        .withDirfrag(A, f -> f.withDirAuth(new DirAuth(R1, R0)))
        .withJournal(Vector.of(new Entry.EExport(A, TreeSet.of(B))));
  }

  @Test
  void theExporterLogsTheExportAndNamesTheImporterFirst() {
    assertEquals(taken(logging(exporting())), acknowledged(1).step(ACK));
  }

  @Test
  void anAckFromAnyRankIsAccepted() {
    var scene = exporting().mail(R2, R0, new Message.MExportDirAck(1, 1, 1, A, 1, TreeMap.empty()));
    assertEquals(taken(logging(scene)), scene.step(new Event.HandleExportAck(R0, R2)));
  }

  private static void assertDies(Assertion expected, UnaryOperator<Mds> change) {
    assertEquals(died(expected), acknowledged(1).with(R0, change).step(ACK));
  }

  @Test
  void anUncachedDirfragAbortsTheExporter() {
    assertDies(Assertion.HandleExportAckDir, m -> m.withCache(m.cache().remove(A)));
  }

  @Test
  void aSubtreeThatIsNotFrozenAbortsTheExporter() {
    assertDies(Assertion.HandleExportAckFrozen, m -> m.withDirfrag(A, f -> f.withFreeze(A, false)));
  }

  @Test
  void aMissingExportAbortsTheExporter() {
    assertDies(Assertion.HandleExportAckEntry, m -> m.withExports(TreeMap.empty()));
  }

  @Test
  void anExportInAnotherPhaseAbortsTheExporter() {
    var e = new Export.LoggingFinish(R1, 1, TreeSet.of(ROOT), TreeSet.empty());
    assertDies(Assertion.HandleExportAckState, m -> m.withExport(A, e));
  }

  @Test
  void anAckOfAnotherAttemptAbortsTheExporter() {
    assertEquals(died(Assertion.HandleExportAckTid), acknowledged(2).step(ACK));
  }
}
