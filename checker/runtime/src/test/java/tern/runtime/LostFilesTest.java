package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.R0;
import static tern.runtime.Fixtures.R1;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import org.junit.jupiter.api.Test;
import tern.runtime.JournalRecord.Checkpoint;
import tern.runtime.wire.Bytes;

/// Tests that a process with a lost, outdated or foreign journal stops instead of serving.
class LostFilesTest {
  private static final String LOST = "r0 has lost its journal, or ";
  private static final String OUTDATED = "r0 has an outdated journal";

  private final MemoryCluster cluster = new MemoryCluster(1, Option.none());

  private void write(String text) {
    assertEquals(Answer.DONE, cluster.call("r0", new Operation.Write(A, Bytes.of(text))));
    cluster.pass(200);
  }

  private Vector<JournalRecord> journal() {
    return cluster.member("r0").disk;
  }

  private void assertStops(String start) {
    var stop = assertThrows(StopException.class, () -> cluster.pass(300));
    assertTrue(String.valueOf(stop.getMessage()).startsWith(start), stop::getMessage);
    assertEquals(
        start.equals(OUTDATED) ? ExitCause.OUTDATED_JOURNAL : ExitCause.OTHER, stop.exitCause());
  }

  /// Asserts that r0 stops with the journal `wrong` however often it is restarted, and that it
  /// serves `contents` once it has its own journal again.
  private void assertRefused(Vector<JournalRecord> wrong, String start, String contents) {
    var right = journal();
    cluster.start(R0, wrong);
    for (int i = 0; i < 4; i++) {
      long id = cluster.ask("r0", new Operation.Read(A, Bytes.EMPTY));
      assertStops(start);
      assertEquals(null, cluster.answers.get(id));
      cluster.crash(R0);
    }
    cluster.start(R0, right);
    assertEquals(
        new Answer.Done(Bytes.of(contents)),
        cluster.call("r0", new Operation.Read(A, Bytes.EMPTY)));
  }

  @Test
  void aRankWithoutItsJournalStopsEvenAfterTheMonitorRestarts() {
    write("x");
    cluster.restartMonitor();
    assertRefused(Vector.empty(), LOST, "x");
  }

  @Test
  void aRankWithTheJournalOfAnotherClusterStops() {
    write("x");
    var other = new MemoryCluster(2, Option.none());
    for (int i = 0; i < 3; i++) {
      other.crash(R0);
      other.pass(300);
    }
    assertRefused(other.member("r0").disk, LOST, "x");
  }

  @Test
  void aRankWithTheJournalOfAnotherRankDoesNotStart() {
    assertEquals(
        "r1 has the journal of r0; restore the right journal",
        assertThrows(StopException.class, () -> cluster.start(R1, journal())).getMessage());
  }

  @Test
  void aRankWithACopyFromBeforeItsLastRestartStops() {
    write("x");
    var copy = journal();
    cluster.crash(R0);
    write("y");
    cluster.restartMonitor();
    assertRefused(copy, OUTDATED, "xy");
  }

  @Test
  void aRankWithACopyThatLacksItsLatestWritesStops() {
    write("x");
    var copy = journal();
    write("y");
    assertRefused(copy, OUTDATED, "xy");
  }

  @Test
  void aMonitorWithoutItsJournalStopsEvenIfAllRanksHaveRestarted() {
    write("x");
    cluster.member("c").paused = true;
    Fixtures.MODEL.shape().allRanks().forEach(cluster::crash);
    cluster.bulletins = Vector.empty();
    cluster.restartMonitor();
    assertStops("the monitor's journal is lost or out of date");
  }

  /// Restarts the monitor from bulletins as a version without lineages would have left them.
  private void upgradeMonitor() {
    cluster.bulletins =
        cluster.bulletins.map(it -> it.withJournals(it.lives().mapValues(_ -> Lineage.NONE)));
    cluster.restartMonitor();
  }

  @Test
  void theMonitorMayBeUpgradedAfterTheRanks() {
    write("x");
    cluster.crash(R0);
    write("y");
    upgradeMonitor();
    write("z");
    upgradeMonitor();
    cluster.crash(R0);
    assertEquals(
        new Answer.Done(Bytes.of("xyz")), cluster.call("r0", new Operation.Read(A, Bytes.EMPTY)));
  }

  @Test
  void aRankWithoutItsJournalStopsAfterTheMonitorIsUpgraded() {
    write("x");
    upgradeMonitor();
    assertRefused(Vector.empty(), LOST, "x");
  }

  @Test
  void aJournalThatDoesNotStoreLineagesStillWorks() {
    for (var text : Vector.of("x", "y", "z")) {
      write(text);
      var it = (Checkpoint) journal().head();
      var plain =
          new Checkpoint(
              it.rank(),
              it.life(),
              it.incarnation(),
              it.treeVersion(),
              it.parent(),
              it.entries(),
              it.error(),
              it.askedToStop(),
              it.maxSize(),
              it.contents(),
              Lineage.NONE);
      cluster.start(R0, journal().update(0, plain));
    }
    assertEquals(
        new Answer.Done(Bytes.of("xyz")), cluster.call("r0", new Operation.Read(A, Bytes.EMPTY)));
  }
}
