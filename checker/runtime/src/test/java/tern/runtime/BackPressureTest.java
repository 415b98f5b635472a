package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.B;
import static tern.runtime.Fixtures.R0;
import static tern.runtime.Fixtures.R1;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.runtime.wire.Bytes;

/// Tests that a rank takes on no more than it can hold, checkpoint and export.
class BackPressureTest {
  private static final Rank R2 = new Rank(2);
  private static final Answer FULL =
      new Answer.Refused(
          "r0 is full: it may hold 10,000 bytes; export a directory, raise Storage.capacity (for FileStorage, -Xmx), or let Storage.growth return 0 for a deletion");

  private final MemoryCluster cluster = new MemoryCluster(1, Option.none());

  private static Operation write(Dir d, int bytes) {
    return new Operation.Write(d, Bytes.of("x".repeat(bytes)));
  }

  private int size(Rank r, Dir d) {
    return ((Answer.Done) cluster.call(Names.of(r), new Operation.Read(d, Bytes.EMPTY)))
        .result()
        .size();
  }

  private void beginExport(Rank from, Dir d, Rank to) {
    cluster.ask(Names.of(from), new Operation.Wish(new Event.ExportDir(from, d, to)));
  }

  private void export(Rank from, Dir d, Rank to) {
    beginExport(from, d, to);
    cluster.pass(300);
  }

  @Test
  void aFullRankRefusesWritesEvenInABurstAndRecoversAcknowledgedOnes() {
    cluster.capacity = 10_000;
    assertEquals(Answer.DONE, cluster.call("r0", write(A, 7500)));
    var burst = Vector.fill(4, () -> cluster.ask("r0", write(A, 1000)));
    cluster.pass(100);
    assertEquals(Vector.of(Answer.DONE, Answer.DONE, FULL, FULL), burst.map(cluster.answers::get));
    cluster.crash(R0);
    assertEquals(9500, size(R0, A));
    assertEquals(FULL, cluster.call("r0", write(B, 1000)));
    assertEquals(Answer.DONE, cluster.call("r0", write(B, 0)));
    export(R0, A, R1);
    assertEquals(Answer.DONE, cluster.call("r0", write(B, 1000)));
  }

  @Test
  void aRankStartsWithMoreThanItsCapacity() {
    assertEquals(Answer.DONE, cluster.call("r0", write(A, 50_000)));
    cluster.capacity = 10_000;
    cluster.crash(R0);
    assertEquals(50_000, size(R0, A));
    assertEquals(FULL, cluster.call("r0", write(A, 1)));
  }

  @Test
  void anImportThatDoesNotFitIsDeclinedAndTheExporterServesAgain() {
    cluster.capacity = 10_000;
    cluster.call("r0", write(A, 6000));
    export(R0, A, R1);
    cluster.call("r0", write(B, 6000));
    export(R0, B, R1);
    assertEquals(TreeSet.of(R0), cluster.serving(B));
    assertEquals(6000, size(R0, B));
    export(R1, A, R2);
    export(R0, B, R1);
    assertEquals(6000, size(R1, B));
  }

  @Test
  void aFullRankImportsASubtreeThatHoldsNothing() {
    cluster.capacity = 10_000;
    cluster.call("r0", write(A, 9800));
    export(R0, A, R1);
    cluster.call("r0", write(Dir.ROOT, 500));
    export(R0, B, R1);
    assertEquals(TreeSet.of(R1), cluster.serving(B));
  }

  @Test
  void aRankKeepsServingWhileItCannotStopAndTheFullImporterSaysWhyOnce() {
    cluster.capacity = 10_000;
    cluster.call("r0", write(A, 6000));
    export(R0, A, R2);
    cluster.call("r0", write(B, 6000));
    cluster.call(Names.MONITOR, new Operation.Wish(new Event.PublishStopping(R2)));
    cluster.pass(2000);
    assertEquals(State.STOPPING, cluster.mds(R2).state());
    assertEquals(6000, size(R2, A));
    assertEquals(
        List.of(
            "r0 is too full to import /a from r2: that needs 6,064 bytes of the 10,000 it may hold"),
        cluster.warnings);
    export(R0, B, R1);
    cluster.pass(2000);
    assertEquals(State.STOPPED, cluster.mds(R2).state());
    assertEquals(6000, size(R0, A));
  }

  @Test
  void ofTwoSimultaneousImportsOnlyOneIsAcceptedIfBothDoNotFit() {
    cluster.capacity = 10_000;
    cluster.call("r0", write(A, 6000));
    export(R0, A, R1);
    cluster.call("r0", write(B, 6000));
    beginExport(R1, A, R2);
    export(R0, B, R2);
    assertEquals(1, Vector.of(A, B).count(d -> cluster.serving(d).contains(R2)));
    assertEquals(12_000, size(cluster.serving(A).head(), A) + size(cluster.serving(B).head(), B));
  }

  @Test
  void writesWaitWhileWriteBackCatchesUpAndTheQueueIsLimitedInBytes() {
    cluster.capacity = 10_000;
    cluster.behind = true;
    cluster.writeBacks = 0;
    var ids = Vector.fill(3, () -> cluster.ask("r0", write(A, 3000)));
    cluster.pass(100);
    assertTrue(cluster.writeBacks > 30);
    assertFalse(cluster.answers.containsKey(ids.head()));
    assertEquals(0, size(R0, B));
    cluster.behind = false;
    cluster.pass(100);
    assertEquals(
        Vector.of(
            Answer.DONE,
            Answer.DONE,
            new Answer.Refused("too many requests are waiting; try again later")),
        ids.map(cluster.answers::get));
  }

  @Test
  void anOversizedWriteIsRefusedWithoutWaitingForItsDirectory() {
    cluster.member("c").paused = true;
    export(R0, B, R1);
    assertEquals(Operation.Write.TOO_LONG, cluster.call("r0", write(B, (1 << 20) + 1)));
  }

  @Test
  void manyLongAnswersAreSpreadOverSeveralTurns() {
    cluster.call("r0", write(A, 1 << 20));
    var ids = Vector.fill(12, () -> cluster.ask("r0", new Operation.Read(A, Bytes.EMPTY)));
    cluster.member("r0").server.get().turn();
    assertTrue(ids.count(cluster.answers::containsKey) <= 4);
    cluster.pass(50);
    assertEquals(12, ids.count(cluster.answers::containsKey));
  }
}
