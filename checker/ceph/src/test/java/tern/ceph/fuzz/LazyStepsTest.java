package tern.ceph.fuzz;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.engine.system.Subject.NO_STEP;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.checker.engine.NodeSystem;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.engine.shrink.Causes;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.Triage;
import tern.engine.walk.Walker;
import tern.engine.walk.WalkerView;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.RestInvariants;
import tern.testing.TestSeed;

/// Tests the walks that take a fair step without listing the others.
final class LazyStepsTest {
  private static final ModelFile BASE = ModelFile.find(StoredTraces.MODELS, RandomModel.BASE);

  @Test
  @Tag("exhaustive")
  void aLazyWalkHasTheFairStepsAndViolationsOfTheWholeCluster() {
    var random = new SplittableRandom(TestSeed.VALUE);
    var config = BASE.changed(List.of(), Protocol.SEED, List.of());
    for (int i = 0; i < 10; i++) {
      compare(RandomModel.wide(random.nextLong()).over(BASE, config, Set.of()), random);
    }
  }

  private static void compare(Model model, SplittableRandom random) {
    var target = new ClusterTarget(model, ClusterTarget.properties(model), /* census= */ null);
    var walker = target.subject();
    var view = new WalkerView((Walker<?, ?, ?, ?>) walker);
    var cluster = Cluster.initial(model);
    for (int i = 0; i < 200; i++) {
      int step = view.findFair(_ -> true);
      assertEquals(RestInvariants.owes(model, cluster), step != NO_STEP);
      if (step == NO_STEP || random.nextInt(10) == 0) {
        if (walker.steps() == 0) {
          return;
        }
        step = random.nextInt(walker.steps());
      }
      var event = target.events(List.of(walker.choice(step).name())).getFirst();
      walker.take(step);
      var next = ((Cluster.Outcome.Happened) cluster.apply(model, event)).next();
      assertEquals(!next.isAlive(), walker.hasFailed());
      if (!next.isAlive()) {
        return;
      }
      assertEquals(violated(model, cluster, next), new HashSet<>(walker.violated()));
      cluster = next;
    }
  }

  private static Set<String> violated(Model model, Cluster before, Cluster after) {
    return Invariants.all()
        .toJavaStream()
        .filter(it ->
            switch (it.kind()) {
              case INV -> !it.holds(model, after);
              case PROP -> !it.allows(model, before, after);
              case REACH -> false;
            })
        .map(Property::name)
        .collect(toSet());
  }

  /// Returns a system that throws when it lists all moves of a rank that exports.
  @SuppressWarnings("unchecked") // the proxy has the system's interfaces
  private static NodeSystem<Cluster, Member, Input, Event> throwing(ClusterSystem system) {
    InvocationHandler handler =
        (_, method, args) -> {
          if (method.getName().equals("moves")
              && args[1] instanceof Member.AtRank at
              && !at.mds().exports().isEmpty()) {
            throw new ArithmeticException("in an optional move");
          }
          return method.invoke(system, args);
        };
    var type = ClusterSystem.class;
    return (NodeSystem<Cluster, Member, Input, Event>)
        Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), handler);
  }

  @Test
  void anExceptionOfAnUnlistedStepReplacesALaterViolation() {
    var model = ModelFile.find(StoredTraces.MODELS, "cancel").model(Protocol.SEED);
    var system = throwing(new ClusterSystem(model));
    var walker = new Walker<>(system, List.of(), new ClusterOutline().outline(), null);
    var steps = List.of("ExportDir(r0, /a, r1)", "HandleExportDiscover(r1, r0)");

    var found =
        new Triage(walker, Causes.NONE, 100)
            .add(new RawViolation("Later", steps, 2, /* exception= */ null))
            .orElseThrow();

    assertTrue(found.name().contains("ArithmeticException"), found.name());
    assertEquals(steps.subList(0, 1), found.schedule());
  }
}
