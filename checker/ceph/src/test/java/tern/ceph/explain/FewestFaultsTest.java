package tern.ceph.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.shrink.KernelViolation;
import tern.ceph.trace.shrink.Schedules;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.KillPoint;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Model;

final class FewestFaultsTest {
  private static final Model MODEL =
      SmallModel.of("one")
          .with("Exports", 1)
          .with("Locks", 1)
          .with("Waiters", 1)
          .with("Stops", 1)
          .model();

  private static FewestFaults fewest(KernelViolation breach) {
    return FewestFaults.fewest(MODEL, cluster -> breach.isIn(MODEL, cluster, cluster));
  }

  @Test
  void theFewestFaultsOfTheUnknownCancelAreThoseOfItsShortestTrace() {
    var faults = fewest(new KernelViolation.Death(Assertion.HandleExportCancelUnknown));
    assertEquals(
        List.of(Budget.NONE.with(Kind.EXPORTS, 1).with(Kind.WAITERS, 1).with(Kind.STOPS, 1)),
        faults.least());
    assertEquals(
        Schedules.UNKNOWN_CANCEL, faults.search().path().map(Schedules::events).orElse(List.of()));
    assertEquals(
        "Needs at least 1 requested export, 1 remote waiter, 1 stop; no lock taken.",
        faults.sentence(MODEL));
  }

  @Test
  void anUnreachableViolationHasNoMinimalBudget() {
    var faults = fewest(new KernelViolation.Death(Assertion.HandleExportDiscoverEntry));
    assertEquals(List.of(), faults.least());
    assertEquals(2_032, faults.search().states(), "the states of the model cancel");
    assertEquals(
        "No faults or external events within the model's bounds lead to such a state.",
        faults.sentence(MODEL));
  }

  @Test
  void aCrashAtAKillPointIsAFailure() {
    var model = MODEL.killingAt(TreeSet.of(KillPoint.ExportLocked));
    var faults = FewestFaults.fewest(model, it -> it.mds().values().exists(Mds::halted));
    assertEquals(List.of(Budget.NONE.with(Kind.EXPORTS, 1).with(Kind.FAILURES, 1)), faults.least());
  }

  @Test
  void budgetsOfASumKeepTheAttemptsOfAStoppingRank() {
    var bounds = Budget.NONE.with(Kind.EXPORTS, 2).with(Kind.STOPS, 1).with(Kind.DRAINS, 4);
    assertEquals(
        List.of(
            Budget.NONE.with(Kind.EXPORTS, 2).with(Kind.DRAINS, 4),
            Budget.NONE.with(Kind.EXPORTS, 1).with(Kind.STOPS, 1).with(Kind.DRAINS, 4)),
        FewestFaults.budgets(bounds, 2));
  }

  @Test
  void aRankThatFailsTwiceIsTwoFailures() {
    var r = new Rank(0);
    assertEquals(
        "2 failures, 1 standby that takes over",
        FewestFaults.needs(
            List.of(
                new Event.Halt(r),
                new Event.PublishFailed(r),
                new Event.PublishReplay(r),
                new Event.Halt(r))));
  }
}
