package tern.ceph.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.ModelFile;
import tern.checker.explore.ClusterSystem;
import tern.checker.value.Value;
import tern.engine.diff.Change;
import tern.engine.diff.GraphDiff;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Step;

/// Tests that comparing graphs by their encoded states finds the same differences as comparing
/// clusters as values.
class ClusterDiffTest {
  private static StateGraph<Cluster, Event> graph(String name, Repair... repairs) {
    var file = ModelFile.find(SmallModel.SPEC.resolve("models"), name);
    var names = Arrays.stream(repairs).map(repair -> Value.of(repair.toString())).toList();
    var model = ModelCodec.decode(file.config().with("Repairs", Value.set(names)).constants());
    return new Explorer(2)
        .explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
  }

  private static Map<Cluster, Set<Step>> steps(StateGraph<Cluster, Event> graph) {
    var all = new HashMap<Cluster, Set<Step>>();
    for (int number = 0; number < graph.size(); number++) {
      var steps = new HashSet<Step>();
      graph.forEachStep(number, (event, next) -> steps.add(new Step(event, graph.state(next))));
      all.put(graph.state(number), steps);
    }
    return all;
  }

  private static long statesAlone(Map<Cluster, Set<Step>> one, Map<Cluster, Set<Step>> other) {
    return one.keySet().stream().filter(state -> !other.containsKey(state)).count();
  }

  private static long stepsAlone(Map<Cluster, Set<Step>> one, Map<Cluster, Set<Step>> other) {
    return one.entrySet().stream()
        .mapToLong(entry -> {
          var rest = new HashSet<>(entry.getValue());
          rest.removeAll(other.getOrDefault(entry.getKey(), Set.of()));
          return rest.size();
        })
        .sum();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "drain", "late", "stopping-exporter"})
  @Tag("exhaustive")
  void aDiffOfTwoGraphsAgreesWithAComparisonOfTheirValues(String name) {
    var seed = graph(name);
    var sound = graph(name, Repair.values());
    var diff = GraphDiff.of(seed, sound);
    var left = steps(seed);
    var right = steps(sound);
    assertEquals(statesAlone(left, right), diff.left().statesAlone());
    assertEquals(statesAlone(right, left), diff.right().statesAlone());
    assertEquals(stepsAlone(left, right), diff.left().allStepsAlone());
    assertEquals(stepsAlone(right, left), diff.right().allStepsAlone());
    assertFalse(diff.equal());
    for (var change : diff.changes()) {
      assertIsAWay(change, change.kind() == Change.Kind.NEW ? right : left);
    }
  }

  private static void assertIsAWay(Change<Cluster, Event> change, Map<Cluster, Set<Step>> steps) {
    var at = change.path().initial();
    for (var step : change.path().steps()) {
      assertTrue(steps.getOrDefault(at, Set.of()).contains(new Step(step.event(), step.next())));
      at = step.next();
    }
  }

  @Test
  void aModelWithoutViolationsIsEqualUnderBothProtocols() {
    assertTrue(GraphDiff.of(graph("handover"), graph("handover", Repair.values())).equal());
  }
}
