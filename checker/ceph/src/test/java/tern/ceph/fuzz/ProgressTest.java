package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.fuzz.WideSearch.Violation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.QuietInvariants;
import tern.tla.trace.TraceReplay;

/// Tests that exports and stops come to an end, or are reported as endless.
final class ProgressTest {
  private static final Rank IMPORTER = new Rank(1);

  /// The state after those steps of a stored trace that its model allows.
  private record Reached(Model model, Cluster state) {
    static Reached by(String name, Repair... without) {
      var trace = TraceFile.read(StoredTraces.TESTS.resolve(name + ".ndjson"));
      var model = StoredTraces.model(trace.head(), without);
      var allowed = TraceReplay.run(trace, new KernelMachine(model)).behaviour();
      return new Reached(model, KernelMachine.path(allowed).last());
    }

    List<String> violationsOfFairSteps() {
      var search = new WideSearch(model, state, /* seed= */ 1, Long.MAX_VALUE).walk(3, 0);
      return search.violations().stream().map(Violation::name).toList();
    }

    LazyWalk walk(long seed) {
      return new LazyWalk(model, state, new SplittableRandom(seed));
    }

    void assertComesToRest(LazyWalk walk, Dir exported) {
      while (walk.takeFair()) {
        assertTrue(walk.events().size() < WideSearch.ENDLESS_AFTER_STEPS);
        assertEquals(Vector.empty(), Invariants.violated(model, walk.state()));
      }
      assertTrue(QuietInvariants.isQuiet(walk.state()));
      assertTrue(walk.state().rank(IMPORTER).dirfrag(exported).auth());
    }
  }

  @Test
  void aSplitWithEmptyPartsIsEndlessWithoutItsRepair() {
    assertEquals(
        List.of(WideSearch.ENDLESS),
        Reached.by("six-empty", Repair.SkipEmptyParts).violationsOfFairSteps());
  }

  @Test
  void aSubtreeWithEmptyChildrenIsExported() {
    var reached = Reached.by("six-empty");
    for (long seed = 0; seed < 10; seed++) {
      reached.assertComesToRest(reached.walk(seed), new Dir("/a"));
    }
  }

  /// The client has a cap in each of two subtrees, and unmounts while their owner is in rejoin.
  @Test
  void anUnmountDuringARejoinLeavesNoCapThatStopsTheNextExport() {
    var reached = Reached.by("orphan-cap");
    for (long seed = 0; seed < 10; seed++) {
      var walk = reached.walk(seed);
      reached.assertComesToRest(walk, new Dir("/a"));
      assertTrue(walk.take(new Event.ExportDir(Rank.ROOT, new Dir("/b"), IMPORTER)));
      reached.assertComesToRest(walk, new Dir("/b"));
    }
  }

  /// The importer refuses each export of the stopping rank, because a lock waits for a client.
  @Test
  void aStopThatIsRefusedForeverIsEndlessAlthoughItSpendsABudget() {
    var reached = Reached.by("locked-stop", Repair.EvictUnresponsive);
    var plenty = reached.state.withBudget(reached.state.budget().with(Kind.DRAINS, 100_000));
    assertEquals(
        List.of(WideSearch.ENDLESS), new Reached(reached.model, plenty).violationsOfFairSteps());
  }

  @Test
  @Tag("exhaustive")
  void walksOnBroadModelsFindTheEndlessSplit() {
    var base = ModelFile.find(StoredTraces.MODELS, RandomModel.BASE);
    var config = base.changed(List.of(), Protocol.SOUND, List.of());
    var found =
        Vector.range(0, 200)
            .iterator()
            .flatMap(seed -> {
              var drawn = RandomModel.broad(seed);
              var sound = drawn.over(base, config, Set.of());
              var model = sound.repairedBy(sound.repairs().remove(Repair.SkipEmptyParts));
              var search = new WideSearch(model, Cluster.initial(model), seed, Long.MAX_VALUE);
              return search.openingWith(drawn.opening()).walk(2, 100).violations();
            });
    assertEquals(WideSearch.ENDLESS, found.next().name());
  }
}
