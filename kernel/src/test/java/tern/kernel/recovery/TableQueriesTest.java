package tern.kernel.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.R2;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;

final class TableQueriesTest {
  /// Makes a rank take its newest map.
  private static Fixture sees(Fixture scene, Rank r) {
    return scene.then(new Event.HandleMdsMap(r, scene.cluster().maps().get(r).get().size()));
  }

  /// Crashes a rank, and boots its successor.
  private static Fixture replaced(Fixture scene, Rank r) {
    return scene.then(
        new Event.Halt(r),
        new Event.PublishFailed(r),
        new Event.PublishReplay(r),
        new Event.BootStart(r, 1));
  }

  /// Replaces a rank, and takes its successor into resolve.
  private static Fixture resolving(Fixture scene, Rank r) {
    return sees(replaced(scene, r).then(new Event.PublishWanted(r)), r);
  }

  private static void assertSent(Fixture scene, Rank from, Rank to, String... types) {
    assertEquals(Vector.of(types), scene.channel(from, to).map(m -> m.getClass().getSimpleName()));
  }

  @Test
  void handleTableQueryRepliesBehindEarlierMessages() {
    var exporting = Fixture.of("third").then(new Event.ExportDir(R0, A, R1));
    var asked = sees(sees(resolving(exporting, R2), R0), R1);
    assertSent(
        asked.then(new Event.HandleTableQuery(R0, R1)),
        R0,
        R1,
        "MExportDirDiscover",
        "MExportDirCancel",
        "MMDSTableQueryReply");
  }

  @Test
  void handleTableQueryReplyReleasesTheResolvesOfASurvivor() {
    var asked = sees(sees(resolving(Fixture.of("third"), R2), R0), R1);
    assertSent(asked, R0, R2, "MMDSResolve");
    assertSent(asked, R1, R2);
    var answered =
        asked.then(new Event.HandleTableQuery(R0, R1), new Event.HandleTableQueryReply(R1, R0));
    assertSent(answered, R1, R2, "MMDSResolve");
    assertEquals(SnapTable.SYNCED, answered.at(R1).recovery().snapTable());
  }

  @Test
  void onlyTheReplyToTheLastQueryCounts() {
    var once = sees(resolving(Fixture.of("third"), R2), R1);
    var twice = sees(sees(resolving(once, R2), R1), R0);
    var query = new Event.HandleTableQuery(R0, R1);
    var reply = new Event.HandleTableQueryReply(R1, R0);
    assertSent(twice.then(query, reply), R1, R2);
    assertSent(twice.then(query, reply, query, reply), R1, R2, "MMDSResolve");
  }

  @Test
  void aRankWithoutSessionsStaysInReconnectUntilItHasTheTable() {
    var resolved =
        sees(resolving(Fixture.of("one"), R1), R0)
            .then(new Event.HandleResolve(R0, R1), new Event.HandleResolve(R1, R0));
    var waiting = sees(resolved.then(new Event.PublishWanted(R1)), R1);
    assertEquals(State.RECONNECT, waiting.at(R1).state());
    assertEquals(TreeMap.empty(), waiting.cluster().monitor().asked());
    var answered =
        waiting.then(new Event.HandleTableQuery(R0, R1), new Event.HandleTableQueryReply(R1, R0));
    assertEquals(TreeMap.of(R1, State.REJOIN), answered.cluster().monitor().asked());
  }

  @Test
  void aQueryThatIsLostWithRank0IsRepeatedWhenItsSuccessorResolves() {
    var lost = sees(replaced(sees(resolving(Fixture.of("third"), R2), R1), R0), R1);
    assertSent(lost, R1, R0);
    var repeated = sees(lost.then(new Event.PublishWanted(R0)), R1);
    assertSent(repeated, R1, R0, "MMDSTableQuery");
    assertTrue(repeated.rest().cluster().isWhole());
  }
}
