package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.runtime.daemon.InjectedBug;
import tern.runtime.wire.Bytes;

/// Tests that no acknowledged write is lost if the host keeps its contracts, and that breaking any
/// one contract causes harm.
class ObligationsTest {
  private static final List<Dir> DIRS = List.of(Fixtures.A, Fixtures.INNER, Fixtures.B);

  /// Runs random exports, writes and crashes. Returns "stuck", "lost" (an acknowledged write) or
  /// "none".
  private static String harm(long seed, Option<InjectedBug> fault) {
    var cluster = new MemoryCluster(seed, fault);
    var random = cluster.random;
    var writes = new HashMap<Long, Operation.Write>();
    for (int round = 0; round < 25; round++) {
      for (var d : DIRS) {
        var owner = cluster.serving(d).head();
        cluster.ask(
            Names.of(owner),
            new Operation.Wish(new Event.ExportDir(owner, d, new Rank(random.nextInt(3)))));
      }
      for (int i = random.nextInt(60); i > 0; i--) {
        var write =
            new Operation.Write(DIRS.get(random.nextInt(3)), Bytes.of("<" + writes.size() + ">"));
        writes.put(cluster.ask("r" + random.nextInt(3), write), write);
        cluster.pass(1);
      }
      cluster.crash(new Rank(random.nextInt(3)));
      cluster.pass(random.nextInt(20));
      cluster.restartMonitor();
      cluster.pass(500);
      if (DIRS.stream().anyMatch(d -> cluster.serving(d).size() != 1)) {
        return "stuck";
      }
    }
    writes.keySet().removeIf(id -> !Answer.DONE.equals(cluster.answers.get(id)));
    assertTrue(writes.size() > 20);
    for (var d : DIRS) {
      var found =
          cluster
              .call(Names.of(cluster.serving(d).head()), new Operation.Read(d, Bytes.EMPTY))
              .toString();
      if (writes.values().stream()
          .anyMatch(it -> it.dir().equals(d) && !found.contains(it.update().toString()))) {
        return "lost";
      }
    }
    return "none";
  }

  @Test
  @Tag("exhaustive")
  void aPowerLossLosesNoAcknowledgedWrite() {
    for (int seed = 0; seed < 20; seed++) {
      assertEquals("none", harm(seed, Option.none()), "seed " + seed);
    }
  }

  @ParameterizedTest
  @EnumSource(InjectedBug.class)
  @Tag("exhaustive")
  void eachBrokenObligationIsNoticed(InjectedBug fault) {
    var expected = fault == InjectedBug.LOSSY ? "stuck" : "lost";
    assertTrue(
        IntStream.range(0, 20)
            .anyMatch(seed -> {
              try {
                return harm(seed, Option.some(fault)).equals(expected);
              } catch (StopException _) {
                return false;
              }
            }));
  }

  @Test
  void aRankWithAStoppedClockIsMarkedFailed() {
    var cluster = new MemoryCluster(1, Option.none());
    cluster.member("r1").clockStopsAt = 200;
    var stop = assertThrows(StopException.class, () -> cluster.pass(4000));
    assertEquals(
        "r1 sent no beacon in time, and the monitor has given it up as failed", stop.getMessage());
    assertEquals(ExitCause.GIVEN_UP, stop.exitCause());
  }

  @Test
  void aMonitorThatLostItsJournalStops() {
    var cluster = new MemoryCluster(1, Option.none());
    cluster.bulletins = Vector.empty();
    cluster.restartMonitor();
    assertTrue(
        assertThrows(StopException.class, () -> cluster.pass(200))
            .toString()
            .contains("lacks map updates"));
  }

  @Test
  void withoutTheFenceAnAcknowledgedWriteIsLost() {
    var cluster = new MemoryCluster(1, Option.none());
    cluster.members.put("zombie", cluster.member("r0"));
    cluster.crash(Fixtures.R0);
    assertEquals(
        Answer.DONE, cluster.call("zombie", new Operation.Write(Fixtures.A, Bytes.of("x"))));
    assertEquals(
        new Answer.Done(Bytes.EMPTY),
        cluster.call("r0", new Operation.Read(Fixtures.A, Bytes.EMPTY)));
  }
}
