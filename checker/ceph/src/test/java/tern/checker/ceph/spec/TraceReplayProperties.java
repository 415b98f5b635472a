package tern.checker.ceph.spec;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.model.ModelFile;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.Path;
import tern.checker.explore.ClusterSystem;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Replays random traces of TLC on the kernel, and random traces of the kernel on the spec. A
/// failure shrinks to a short trace and prints as a sequence diagram.
///
/// Run them alone with `mvn -Preplay -Dquick test`.
@Tag("larger-when-exhaustive")
@PropertyDefaults(shrinking = ShrinkingMode.FULL)
class TraceReplayProperties {
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();
  private static final Set<String> ACTIONS = new EventCodec().names().keySet();
  private static final Map<String, Replays> REPLAYS = new ConcurrentHashMap<>();

  /// Every action occurs in one of these models. Each needs a TLC process of its own, so plain `mvn
  /// verify` takes only the first, and the model of Reef.
  private static final List<ModelFile> MODELS =
      Stream.concat(
              Specs.reaching(ACTIONS).stream().limit(EXHAUSTIVE ? Long.MAX_VALUE : 1),
              Stream.of(Specs.ofReef()))
          .toList();

  @BeforeContainer
  static void startTlc() {
    MODELS.parallelStream().forEach(file -> REPLAYS.put(file.name(), new Replays(file)));
  }

  @AfterContainer
  static void closeAll() {
    REPLAYS.values().forEach(Replays::close);
    REPLAYS.clear();
  }

  @Provide
  Arbitrary<Trace> tlcTraces() {
    return Arbitraries.fromGenerator(random -> anyModel(random).tlcTrace(random));
  }

  @Provide
  Arbitrary<Trace> kernelTraces() {
    return Arbitraries.fromGenerator(random -> anyModel(random).kernelTrace(random));
  }

  @Property(tries = 300)
  void theKernelReplaysEveryTraceOfTlc(@ForAll("tlcTraces") Trace trace) {
    replays(trace.model()).onKernel(trace);
  }

  @Property(tries = 40)
  void theSpecAllowsEveryTraceOfTheKernel(@ForAll("kernelTraces") Trace trace) {
    replays(trace.model()).onSpec(trace);
  }

  /// Checks a shortest kernel trace for each action against the spec, because random traces may
  /// miss a rare action.
  @Example
  @Tag("exhaustive")
  void theSpecAllowsATraceWithEachAction() {
    var missing = new TreeSet<>(ACTIONS);
    for (var file : MODELS) {
      // The longest traces contain most of the other actions.
      for (var trace : shortest(file, missing).reversed()) {
        if (missing.contains(trace.actions().getLast().name())) {
          replays(file).onSpec(trace);
          trace.actions().forEach(action -> missing.remove(action.name()));
        }
      }
    }
    assertEquals(Set.of(), missing);
  }

  /// Returns a shortest trace for each of the actions that occurs in a model.
  private static List<Trace> shortest(ModelFile file, Set<String> actions) {
    var system = new ClusterSystem(ModelCodec.decode(file.config().constants()));
    var graph = new Explorer(1).explore(system, List.of(), Limits.NONE, ExploreProgress.NONE);
    var left = new TreeSet<>(actions);
    var traces = new ArrayList<Trace>();
    for (int number = 0; number < graph.size() && !left.isEmpty(); number++) {
      int from = number;
      graph.forEachStep(
          from,
          (event, to) -> {
            if (left.remove(event.getClass().getSimpleName())) {
              traces.add(trace(file, graph.path(from), event, graph.state(to)));
            }
          });
    }
    return traces;
  }

  private static Trace trace(ModelFile file, Path<Cluster, Event> path, Event last, Cluster end) {
    var replays = replays(file);
    var steps = new ArrayList<TraceStep>();
    steps.add(new TraceStep(ActionCall.INIT, new ClusterCodec().encode(path.initial())));
    path.steps().forEach(step -> steps.add(replays.step(step.event(), step.next())));
    steps.add(replays.step(last, end));
    return new Trace(file, steps);
  }

  private static Replays anyModel(Random random) {
    return replays(MODELS.get(random.nextInt(MODELS.size())));
  }

  private static Replays replays(ModelFile file) {
    return requireNonNull(REPLAYS.get(file.name()));
  }
}
