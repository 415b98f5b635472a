package tern.checker.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.ModelFile;
import tern.checker.engine.Step;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.testing.Sharded;

/// Tests that a cluster split into nodes, channels and a budget has the same transitions and
/// property values as the kernel's whole `Cluster`.
class ClusterSystemTest {
  private static Model model(String name, String... changes) {
    var file = ModelFile.find(SmallModel.SPEC.resolve("models"), name);
    return ModelCodec.decode(file.changed(List.of(changes), List.of()).constants());
  }

  private static StateGraph<Cluster, Event> explore(Model model) {
    return new Explorer(2)
        .explore(
            new ClusterSystem(model),
            ClusterQuestions.all(model),
            Limits.NONE,
            ExploreProgress.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stopping-importer",
        "drain",
        "bystander",
        "exporter-dies",
        "both-die",
        "exporter-recovers",
        "comes-back",
        "client-pair",
        "client-dies",
        "client-resets",
        "client-stops"
      })
  @Tag("exhaustive")
  @Sharded(3)
  void everyStateHasTheStepsOfTheWholeCluster(String name) {
    var model = model(name);
    var graph = explore(model);
    for (int number = 0; number < graph.size(); number++) {
      var taken = new HashSet<Step<Cluster, Event>>();
      graph.forEachStep(number, (event, next) -> taken.add(new Step<>(event, graph.state(next))));
      var whole = graph.state(number).steps(model);
      assertEquals(
          new HashSet<>(whole.map(step -> new Step<>(step.event(), step.next())).asJava()), taken);
      assertEquals(whole.size(), taken.size());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stopping-importer",
        "drain",
        "bystander",
        "exporter-dies",
        "both-die",
        "exporter-recovers",
        "comes-back",
        "client-pair",
        "client-dies",
        "client-resets",
        "client-stops"
      })
  @Tag("exhaustive")
  @Sharded(3)
  void everyPropertyIsTrueWhereItIsTrueOfTheWholeCluster(String name) {
    assertSameProperties(model(name));
  }

  @Test
  @Tag("exhaustive")
  void aClientsMessageToAStoppedRankIsNotInFlight() {
    assertSameProperties(model("client-back", "MaxStops=1"));
  }

  private static void assertSameProperties(Model model) {
    var graph = explore(model);
    var properties = Invariants.all();
    for (int number = 0; number < graph.size(); number++) {
      var cluster = graph.state(number);
      for (int i = 0; i < properties.size(); i++) {
        var property = properties.get(i);
        boolean whole =
            property.kind() == Property.Kind.PROP
                ? cluster.steps(model).forAll(step -> property.allows(model, cluster, step.next()))
                : property.holds(model, cluster);
        assertEquals(whole, graph.isTrue(i, number), property.name() + " in state " + number);
      }
    }
    assertTrue(graph.complete());
  }
}
