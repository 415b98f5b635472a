package tern.ceph.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.causes.Table.Mark;
import tern.ceph.causes.Walks.Move;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.invariant.Invariants;

/// Delays a message of a recovery while some ranks have an old MDS map. The random walks of
/// [CensusTest] seldom reach these orders, and have at most four ranks.
@Tag("exhaustive")
class LateRecoveryMessagesTest {
  private static final Rank EXPORTER = new Rank(1);
  private static final Rank IMPORTER = new Rank(2);
  private static final Rank FAILED = new Rank(3);
  private static final Rank SURVIVOR = new Rank(4);
  private static final Dir A = new Dir("/a");
  private static final Model MODEL =
      Model.of(
          Shape.plain(
              5,
              TreeMap.of(Dir.ROOT, Dir.NONE, A, Dir.ROOT),
              TreeMap.of(Dir.ROOT, Rank.ROOT, A, EXPORTER),
              TreeMap.ofAll(Vector.range(0, 5).toJavaStream(), Rank::new, _ -> TreeSet.empty()),
              TreeSet.of(new Rules.Wish(EXPORTER, A, IMPORTER))),
          Budget.NONE
              .with(Kind.EXPORTS, 1)
              .with(Kind.FAILURES, 2)
              .with(Kind.STANDBYS, 2)
              .with(Kind.STOPS, 1)
              .with(Kind.DRAINS, 3),
          TreeSet.of(Repair.values()));

  private final List<Move> walk = new ArrayList<>();
  private Cluster state = Cluster.initial(MODEL);

  @Test
  void aMigrationMayOvertakeAResolve() {
    assertHarmlessAfterMigration(new Event.HandleResolve(Rank.ROOT, FAILED), "Message.MMDSResolve");
  }

  @Test
  void aMigrationMayOvertakeTheReplyToATableQuery() {
    assertHarmlessAfterMigration(
        new Event.HandleTableQueryReply(SURVIVOR, Rank.ROOT), "Message.MMDSTableQueryReply");
  }

  @Test
  void aResolveAndARejoinForAStoppedRankMayOutliveTheirRecovery() {
    var delivery = new Event.HandleResolve(SURVIVOR, FAILED);
    var stop = new Event.PublishStopped(SURVIVOR);
    take(new Event.PublishStopping(SURVIVOR));
    takeFairStepsExcept(stop::equals);
    beginRecovery();
    takeFairStepsExcept(Set.of(delivery, stop)::contains);
    take(stop);
    takeFairStepsExcept(it -> it.equals(delivery) || isMapFor(SURVIVOR, it));
    beginRecovery();
    deliver(delivery, new Mark("Message.MMDSResolve", "stop"));
    deliver(
        new Event.HandleCacheRejoin(SURVIVOR, FAILED), new Mark("Message.MMDSCacheRejoin", "stop"));
    assertRecoveryEnds();
  }

  @Test
  void theSenderOfAResolveImportsOnlyWithoutTheRepair() {
    var delivery = new Event.HandleResolve(FAILED, IMPORTER);
    beginRecovery();
    takeFairStepsExcept(it -> it.equals(delivery) || isMapFor(EXPORTER, it));
    take(new Event.ExportDir(EXPORTER, A, IMPORTER));
    var discover = new Event.HandleExportDiscover(IMPORTER, EXPORTER);
    var unrepaired = MODEL.repairedBy(MODEL.repairs().remove(Repair.DeclineWhileDegraded));

    assertEquals(Vector.empty(), LooseMessages.of(after(MODEL, discover)));
    assertInstanceOf(
        Message.MMDSResolve.class, LooseMessages.of(after(unrepaired, discover)).single());
  }

  private void assertHarmlessAfterMigration(Event delivery, String row) {
    Predicate<Event> isDelayed =
        it -> it.equals(delivery) || isMapFor(EXPORTER, it) || isMapFor(IMPORTER, it);
    beginRecovery();
    takeFairStepsExcept(isDelayed);
    take(new Event.ExportDir(EXPORTER, A, IMPORTER));
    takeFairStepsExcept(isDelayed);
    takeFairStepsExcept(delivery::equals);
    deliver(delivery, new Mark(row, "migration"));
    assertRecoveryEnds();
  }

  /// Delivers a message that must have the mark.
  private void deliver(Event delivery, Mark mark) {
    take(delivery);
    assertEquals(Set.of(mark), Delays.ofLast(MODEL.rules().tree(), walk));
  }

  private void assertRecoveryEnds() {
    takeFairStepsExcept(_ -> false);
    assertTrue(state.isWhole(), "the recovery ends");
    CensusTest.assertAgrees(MODEL, walk);
  }

  private void beginRecovery() {
    take(new Event.Halt(FAILED));
    take(new Event.PublishFailed(FAILED));
    take(new Event.PublishReplay(FAILED));
  }

  private static boolean isMapFor(Rank rank, Event event) {
    return event instanceof Event.Seeing it && it.r().equals(rank);
  }

  private void takeFairStepsExcept(Predicate<Event> isDelayed) {
    while (true) {
      var next = state.enabled(MODEL).filter(state::isOwed).find(isDelayed.negate());
      if (next.isEmpty()) {
        return;
      }
      take(next.get());
    }
  }

  /// Takes a step, which must be enabled and must keep every invariant.
  private void take(Event event) {
    var next = after(MODEL, event);
    assertEquals(Vector.empty(), Invariants.violated(MODEL, next), event::toString);
    walk.add(new Move(state, event, next));
    state = next;
  }

  private Cluster after(Model model, Event event) {
    var outcome = state.apply(model, event);
    return assertInstanceOf(Cluster.Outcome.Happened.class, outcome, event::toString).next();
  }
}
