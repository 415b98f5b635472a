package tern.checker.ceph.spec;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.StateGraph;
import tern.checker.explore.ClusterSystem;
import tern.checker.tlc.TlcJar;
import tern.jqwik.Behaviours;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.spec.Behaviour;
import tern.spec.Spec;

/// Replays behaviours of the spec on the kernel, and behaviours of the kernel on the spec. A random
/// behaviour that fails shrinks to a few steps, and prints as a sequence diagram. The model's name
/// and the steps in the message reproduce the failure.
///
/// Run these tests alone with `mvn -Preplay -Dquick test`.
@Tag("larger-when-exhaustive")
@PropertyDefaults(
    tries = 15,
    shrinking = ShrinkingMode.FULL,
    afterFailure = AfterFailureMode.RANDOM_SEED)
class TraceReplayProperties {
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();
  private static final int MODELS_PER_PROTOCOL = EXHAUSTIVE ? 3 : 1;
  private static final int STEPS = EXHAUSTIVE ? 120 : 60;
  private static final EventCodec EVENTS = new EventCodec();

  /// New random models for each run. They are few, because each needs a TLC process.
  private static final List<ReplayModel> MODELS = new ArrayList<>();

  record Sample(ReplayModel model, Behaviour behaviour) {}

  @BeforeContainer
  static void drawModels() {
    MODELS.addAll(
        Stream.of(Protocol.values())
            .flatMap(protocol -> Collections.nCopies(MODELS_PER_PROTOCOL, protocol).stream())
            .parallel()
            .map(protocol -> ReplayModel.random(new Random().nextLong(), protocol))
            .toList());
  }

  @AfterContainer
  static void stopTlc() {
    MODELS.forEach(ReplayModel::close);
    MODELS.clear();
  }

  @Example
  void theKernelTakesEveryEdgeOfOneModel() {
    var file = Specs.model(EXHAUSTIVE ? "cancel" : "handover");
    var model = file.model(Protocol.SEED);
    var spec = Spec.of(Specs.migration(file.config()), TlcJar.bundled());

    var coverage = spec.cover(() -> new KernelDriver(model));

    // The counts show that the kernel has no further edges.
    var graph = explore(model);
    assertEquals(graph.size(), coverage.states());
    assertEquals(graph.transitions(), coverage.edges());
  }

  @Property
  void theKernelReplaysEveryBehaviourOfTheSpec(@ForAll("ofTheSpec") Sample sample) {
    sample.model.onKernel(sample.behaviour);
  }

  @Property
  void theSpecAllowsEveryBehaviourOfTheKernel(@ForAll("ofTheKernel") Sample sample) {
    sample.model.onSpec(sample.behaviour);
  }

  @Provide
  Arbitrary<Sample> ofTheSpec() {
    return samples(model -> model.spec);
  }

  @Provide
  Arbitrary<Sample> ofTheKernel() {
    return samples(model -> model.kernel);
  }

  private static Arbitrary<Sample> samples(Function<ReplayModel, Spec> side) {
    return Arbitraries.randomValue(random -> MODELS.get(random.nextInt(MODELS.size())))
        .flatMap(model -> Behaviours.of(side.apply(model), STEPS).map(it -> new Sample(model, it)));
  }

  /// Tries more behaviours in both directions, as there are more models in this tier.
  @Property(tries = 60)
  @Tag("exhaustive")
  void manyBehavioursReplay(
      @ForAll("ofTheSpec") Sample spec, @ForAll("ofTheKernel") Sample kernel) {
    spec.model.onKernel(spec.behaviour);
    kernel.model.onSpec(kernel.behaviour);
  }

  /// Replays a shortest behaviour of the kernel for each action, because random behaviours may miss
  /// a rare action.
  @Example
  @Tag("exhaustive")
  void theSpecAllowsABehaviourWithEachAction() {
    var missing = new TreeSet<>(EVENTS.names().keySet());
    var files = new ArrayList<>(Specs.reaching(missing));
    files.add(Specs.ofReef());
    for (var file : files) {
      try (var model = new ReplayModel(file.name(), file.config())) {
        // The longest behaviours contain most of the other actions.
        for (var events : shortest(model.model, missing).reversed()) {
          if (missing.contains(EventCodec.name(events.getLast()))) {
            var steps = events.stream().map(it -> EVENTS.encode(it).toString());
            model.onSpec(model.kernel.behaviour(steps.collect(joining(", "))));
            events.forEach(it -> missing.remove(EventCodec.name(it)));
          }
        }
      }
    }
    assertEquals(Set.of(), missing);
  }

  /// Returns the events of a shortest behaviour for each of these actions that occurs in a model.
  private static List<List<Event>> shortest(Model model, Set<String> actions) {
    var graph = explore(model);
    var left = new TreeSet<>(actions);
    var behaviours = new ArrayList<List<Event>>();
    for (int number = 0; number < graph.size() && !left.isEmpty(); number++) {
      int from = number;
      graph.forEachStep(
          from,
          (event, _) -> {
            if (left.remove(EventCodec.name(event))) {
              var before = graph.path(from).steps().stream().map(step -> step.event());
              behaviours.add(Stream.concat(before, Stream.of(event)).toList());
            }
          });
    }
    return behaviours;
  }

  private static StateGraph<Cluster, Event> explore(Model model) {
    return new Explorer(1)
        .explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
  }
}
