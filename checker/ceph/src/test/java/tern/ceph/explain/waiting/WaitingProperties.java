package tern.ceph.explain.waiting;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.SmallModel;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Checks the verdicts on random walks through models that are too large to explore.
final class WaitingProperties {
  private static final int LENGTH = 150;
  private static final int ENVIRONMENT = 7;
  private static final int LIMIT = 200;

  private static Model model(String shape) {
    return SmallModel.of(shape)
        .with("Exports", 3)
        .with("Pins", 1)
        .with("Locks", 1)
        .with("Waiters", 2)
        .with("Trims", 2)
        .with("Stops", 1)
        .with("Drains", 2)
        .with("Epochs", 1)
        .with("Failures", 2)
        .with("Standbys", 2)
        .with("Restarts", 1)
        .with("Segments", 1)
        .model();
  }

  @Provide
  Arbitrary<String> shapes() {
    return Arbitraries.of("bystander", "bound", "attempts", "lookup", "enclosing", "pair");
  }

  /// Checks that a wait that the search calls endless remains until the environment takes a step.
  @Property(tries = 60)
  @Tag("exhaustive")
  void aWaitReportedAsEndlessDoesNotEnd(@ForAll("shapes") String shape, @ForAll long seed) {
    var model = model(shape);
    var random = new Random(seed);
    var cluster = Cluster.initial(model);
    Map<Wait.Key, Integer> never = new HashMap<>();
    for (int number = 1; number <= LENGTH; number++) {
      var step = draw(random, model, cluster);
      if (step == null) {
        return;
      }
      if (!cluster.isOwed(step.event())) {
        never.clear();
      }
      cluster = step.next();
      if (!cluster.isAlive()) {
        return;
      }
      look(model, cluster, number, never);
    }
  }

  private static void look(Model model, Cluster cluster, int number, Map<Wait.Key, Integer> never) {
    var keys = Verdicts.waits(ClusterView.of(model, cluster)).stream().map(Wait::key).toList();
    never.forEach((key, since) ->
        assertTrue(
            keys.contains(key),
            () ->
                "%s, called endless after step %d, ends in step %d".formatted(key, since, number)));
    var search = new WaitSearch(model, LIMIT);
    for (var key : keys) {
      if (!never.containsKey(key)) {
        var answer = search.decide(cluster, key).answer();
        if (answer != WaitSearch.Answer.ENDS && answer != WaitSearch.Answer.UNDECIDED) {
          never.put(key, number);
        }
      }
    }
  }

  /// Draws a step that must eventually happen or, occasionally, a step of the environment. Returns
  /// null if no step is enabled.
  private static Cluster.@Nullable Step draw(Random random, Model model, Cluster cluster) {
    var steps = cluster.steps(model);
    var parts = steps.partition(step -> cluster.isOwed(step.event()));
    boolean wild = !parts._2.isEmpty() && random.nextInt(100) < ENVIRONMENT;
    var from = parts._1.isEmpty() || wild ? parts._2 : parts._1;
    return from.isEmpty() ? null : from.get(random.nextInt(from.size()));
  }
}
