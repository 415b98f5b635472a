package tern.checker.ceph.causes;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.ceph.causes.Table.Mark;
import tern.checker.ceph.causes.Walks.Move;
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

/// Two ranks that have not yet seen a failure migrate a subtree while a message of the recovery is
/// in flight. The random walks of [CensusTest] seldom reach this order, and have at most four
/// ranks.
@Tag("exhaustive")
class MigrationDuringRecoveryTest {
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
          Budget.NONE.with(Kind.EXPORTS, 1).with(Kind.FAILURES, 1).with(Kind.STANDBYS, 1),
          TreeSet.of(Repair.values()));

  private final List<Move> walk = new ArrayList<>();
  private Cluster state = Cluster.initial(MODEL);

  @BeforeEach
  void beginRecovery() {
    take(new Event.Halt(FAILED));
    take(new Event.PublishFailed(FAILED));
    take(new Event.PublishReplay(FAILED));
  }

  @Test
  void aMigrationMayOvertakeAResolve() {
    assertHarmlessWhenLate(new Event.HandleResolve(Rank.ROOT, FAILED), "Message.MMDSResolve");
  }

  @Test
  void aMigrationMayOvertakeTheReplyToATableQuery() {
    assertHarmlessWhenLate(
        new Event.HandleTableQueryReply(SURVIVOR, Rank.ROOT), "Message.MMDSTableQueryReply");
  }

  @Test
  void theSenderOfAResolveImportsOnlyWithoutTheRepair() {
    var delivery = new Event.HandleResolve(FAILED, IMPORTER);
    takeFairStepsExcept(it -> it.equals(delivery) || isMapFor(EXPORTER, it));
    take(new Event.ExportDir(EXPORTER, A, IMPORTER));
    var discover = new Event.HandleExportDiscover(IMPORTER, EXPORTER);
    var unrepaired = MODEL.repairedBy(MODEL.repairs().remove(Repair.DeclineWhileDegraded));

    assertEquals(Vector.empty(), LooseMessages.of(after(MODEL, discover)));
    assertInstanceOf(
        Message.MMDSResolve.class, LooseMessages.of(after(unrepaired, discover)).single());
  }

  private void assertHarmlessWhenLate(Event delivery, String row) {
    Predicate<Event> isDelayed =
        it -> it.equals(delivery) || isMapFor(EXPORTER, it) || isMapFor(IMPORTER, it);
    takeFairStepsExcept(isDelayed);
    take(new Event.ExportDir(EXPORTER, A, IMPORTER));
    takeFairStepsExcept(isDelayed);
    takeFairStepsExcept(delivery::equals);
    take(delivery);
    assertEquals(Set.of(new Mark(row, "migration")), Delays.ofLast(MODEL.rules().tree(), walk));

    takeFairStepsExcept(_ -> false);
    assertTrue(state.isWhole(), "the recovery ends");
    CensusTest.assertAgrees(MODEL, walk);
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
