package tern.ceph.fuzz.generated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.RestInvariants;

final class LargeFuzzTest {
  private static final ClusterSize SIZE = new ClusterSize(5, 97, 6);
  private static final Model MODEL =
      Model.of(SIZE.shape(), ClusterSize.budgets(), TreeSet.of(Repair.values()));
  private static final Cluster INITIAL = Cluster.initial(MODEL);

  @Test
  void aGeneratedClusterHasItsSizeAndViolatesNothing() {
    assertEquals(
        SIZE,
        new ClusterSize(
            INITIAL.mds().size(), MODEL.shape().parent().size(), INITIAL.clients().size()));
    assertEquals(Optional.of(SIZE), ClusterSize.named(SIZE.toString()));
    assertEquals(List.of(), KernelViolation.in(MODEL, INITIAL, INITIAL));
  }

  @Test
  @Tag("exhaustive")
  void aRunnerTakesKernelStepsAndStopsOnlyWhenNoFairStepIsEnabled() {
    var model =
        MODEL.within(
            ClusterSize.budgets().with(Kind.FAILURES, 1).with(Kind.STANDBYS, 1).with(Kind.GONE, 1));
    var cluster = Cluster.initial(model);
    var runner =
        new Runner(model, new Workload(model), cluster, new SplittableRandom(1), (_, _) -> {});
    for (var event = runner.step(true);
        event != null;
        event = runner.step(cluster.budget().failures() > 0)) {
      assertEquals(cluster.apply(model, event), new Cluster.Outcome.Happened(runner.cluster()));
      cluster = runner.cluster();
    }
    assertEquals(0, cluster.budget().standbys());
    assertFalse(RestInvariants.owes(model, cluster));
  }

  @Test
  void slicesAgreeWithTheWholeCluster() {
    var dir = new Dir("/h2/p1/3");
    var m = INITIAL.mds().get(new Rank(2)).get();
    var damages =
        List.of(
            m.withDirfrag(dir, it -> it.addAuthPins(1)),
            m.withDirfrag(dir, it -> it.handedOver(1)),
            m.withDurable(m.durable().remove(dir)),
            m.withInodes(m.inodes().remove(dir)),
            m.withDirfrag(Dir.ROOT, it -> it.withDirAuth(DirAuth.sole(m.rank()))));
    for (var damaged : damages) {
      var after = INITIAL.after(new Event.JournalSafe(m.rank()), damaged, Vector.empty());
      var found = new HashSet<String>();
      var inspector = new SliceChecker(MODEL, found::add);
      var expected =
          KernelViolation.in(MODEL, INITIAL, after).stream()
              .map(KernelViolation::name)
              .collect(Collectors.toSet());
      inspector.checkChanges(m, INITIAL, after);
      assertFalse(found.isEmpty());
      assertEquals(
          expected.stream()
              .filter(it -> !it.matches("Quiet.*|ReplicaMapInv"))
              .collect(Collectors.toSet()),
          found);
      inspector.checkWhole(after);
      assertEquals(expected, found);
    }
  }
}
