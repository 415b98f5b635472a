package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.fuzz.WideSearch.Violation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Event;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.RestInvariants;

final class WideSearchTest {
  private static final ModelFile BASE = ModelFile.find(StoredTraces.MODELS, RandomModel.BASE);

  private static Model random(long seed, Protocol protocol) {
    var config = BASE.changed(List.of(), protocol, List.of());
    return RandomModel.wide(seed).over(BASE, config, Set.of());
  }

  private static WideSearch search(Model model, long limit) {
    return new WideSearch(model, Cluster.initial(model), 1, limit);
  }

  /// The reference is the kernel's list of all steps.
  @Test
  void aWalkRestsExactlyIfNoFairStepIsEnabled() {
    for (int seed = 0; seed < 12; seed++) {
      var model = random(seed, Protocol.SOUND).withReef(seed % 2 == 0);
      var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(seed));
      for (boolean goesOn = true; goesOn && walk.events().size() < 300; ) {
        var before = walk.state();
        if (!walk.takeAny()) {
          assertFalse(RestInvariants.owes(model, before), "seed " + seed);
          goesOn = walk.takeOptional();
        }
      }
    }
  }

  @Test
  @Tag("exhaustive")
  void walksTakeEveryActionThatIsEnabledAlongThem() {
    var enabledIn = new LinkedHashMap<Class<?>, Model>();
    var taken = new HashSet<Class<?>>();
    for (int seed = 0; seed < 60; seed++) {
      var model = random(seed, Protocol.SOUND).withReef(seed % 2 == 0);
      var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(seed));
      while (goesOn(walk)) {
        if (walk.events().size() % 16 == 0) {
          walk.state().enabled(model).forEach(it -> enabledIn.putIfAbsent(it.getClass(), model));
        }
      }
      walk.events().forEach(it -> taken.add(it.getClass()));
    }
    assertTrue(enabledIn.size() > 60, enabledIn.keySet().toString());
    enabledIn.forEach((action, model) -> {
      for (int seed = 0; seed < 2_000 && !taken.contains(action); seed++) {
        var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(seed));
        while (goesOn(walk)) {
          taken.add(walk.events().getLast().getClass());
        }
      }
      assertTrue(taken.contains(action), action.getSimpleName());
    });
  }

  /// Takes another step, unless the walk has ended or has 200 steps.
  private static boolean goesOn(LazyWalk walk) {
    return walk.events().size() < 200 && (walk.takeAny() || walk.takeOptional());
  }

  @Test
  @Tag("exhaustive")
  void everyReportedViolationReplays() {
    var names = new HashSet<String>();
    for (int seed = 0; seed < 12; seed++) {
      var model = random(seed, Protocol.SEED);
      for (var violation : search(model, Long.MAX_VALUE).walk(4, 400).violations()) {
        var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(0));
        var before = walk.state();
        for (Event event : violation.events()) {
          before = walk.state();
          assertTrue(walk.take(event));
        }
        var expected = KernelViolation.named(violation.name()).orElseThrow();
        assertTrue(expected.isIn(model, before, walk.state()), violation.name());
        names.add(violation.name());
      }
    }
    assertTrue(names.size() >= 2, names.toString());
  }

  /// After `no-owner`, each of two ranks answers a look-up with a hint at the other.
  @Test
  @Tag("exhaustive")
  void aLookUpThatRanksPassOnForeverIsReportedAndShrunk() {
    var finding = Findings.of(SmallModel.SPEC).named("no-owner");
    var given = ReplayedFinding.model(SmallModel.SPEC, finding);
    var model = given.within(given.bounds().with(Budget.Kind.LOOKUPS, 4));
    var prefix = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(0));
    ReplayedFinding.read(SmallModel.SPEC.resolve("findings"), finding, given)
        .steps()
        .forEach(step -> prefix.take(step.event()));
    var found = new WideSearch(model, prefix.state(), 1, Long.MAX_VALUE).walk(12, 100).violations();
    var endless =
        found.stream().filter(it -> it.name().equals(WideSearch.ENDLESS)).findFirst().orElseThrow();
    var whole = Stream.concat(prefix.events().stream(), endless.events().stream()).toList();

    var shrunk = WideSearch.shrinkEndless(model, new Violation(endless.name(), whole)).events();

    assertTrue(shrunk.size() < 250, shrunk.toString());
    assertTrue(shrunk.getLast().toString().startsWith("HandleDiscover"), shrunk.toString());
  }

  @Test
  void aSearchKeepsToItsLimitOfSteps() {
    assertEquals(50, search(random(1, Protocol.SOUND), 50).walk(100, 400).steps());
  }

  @Test
  void aWalkComesToRestAfterItsLastOptionalStep() {
    var search = search(random(1, Protocol.SOUND), Long.MAX_VALUE).walk(20, 3);
    assertTrue(search.steps() > 20 * 3);
    assertEquals(List.of(), search.violations());
  }
}
