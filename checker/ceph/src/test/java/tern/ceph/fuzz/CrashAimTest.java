package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.kernel.Rank;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;

/// Tests the aim in a cluster in which rank 1 owns `/a`, and two other ranks own no part of it. A
/// crash there leaves one of two situations: with or without a journal that owns `/a`.
final class CrashAimTest {
  private static final Rank OWNER = new Rank(1);

  private final SplittableRandom random = new SplittableRandom(1);

  /// Returns the crashes that the aim chooses in many attempts.
  private List<TreeSet<Rank>> crashes(CrashAim aim, int failures) {
    var budget = Budget.NONE.with(Budget.Kind.FAILURES, failures);
    var model = Model.of(Shapes.all().get("away").get(), budget, TreeSet.empty());
    var cluster = Cluster.initial(model);
    return Stream.generate(() -> aim.victims(model.rules().tree(), cluster, random))
        .limit(200)
        .filter(victims -> !victims.isEmpty())
        .toList();
  }

  @Test
  void eachSituationIsTriedTwice() {
    var crashes = crashes(new CrashAim(), 3);
    assertEquals(4, crashes.size());
    assertEquals(2, crashes.stream().filter(victims -> victims.contains(OWNER)).count());
  }

  @Test
  void aCrashFitsIntoTheBudget() {
    assertEquals(List.of(), crashes(new CrashAim(), 0));
    assertTrue(crashes(new CrashAim(), 1).stream().allMatch(victims -> victims.size() == 1));
  }

  @Test
  void whatAForkHasTriedCountsOnlyOnceItIsJoined() {
    var aim = new CrashAim();
    var fork = aim.fork();
    crashes(fork, 3);
    assertEquals(4, crashes(aim.fork(), 3).size());
    aim.join(fork);
    assertEquals(List.of(), crashes(aim.fork(), 3));
  }

  @Test
  void manyWalksEarnEachSituationAnotherTry() {
    var aim = new CrashAim();
    crashes(aim, 3);
    for (int i = 0; i < 2_000; i++) {
      aim.countWalk();
    }
    assertEquals(2, crashes(aim, 3).size());
  }
}
