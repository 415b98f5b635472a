package tern.kernel.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import tern.kernel.Event;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.testing.Sharded;

/// Evaluates the properties along random walks through the state graph.
final class WalkProperties {
  private static final Budget GENEROUS =
      Budget.NONE
          .with(Budget.Kind.EXPORTS, 3)
          .with(Budget.Kind.PINS, 2)
          .with(Budget.Kind.LOCKS, 1)
          .with(Budget.Kind.WAITERS, 1)
          .with(Budget.Kind.TRIMS, 1)
          .with(Budget.Kind.STOPS, 1)
          .with(Budget.Kind.DRAINS, 2)
          .with(Budget.Kind.EPOCHS, 1)
          .with(Budget.Kind.FAILURES, 2)
          .with(Budget.Kind.STANDBYS, 2)
          .with(Budget.Kind.RESTARTS, 1)
          .with(Budget.Kind.SEGMENTS, 1)
          .with(Budget.Kind.QUEUED, 2)
          .with(Budget.Kind.CLEARS, 1)
          .with(Budget.Kind.RESIZES, 1)
          .with(Budget.Kind.EMPTIES, 1)
          .with(Budget.Kind.ERRORS, 1)
          .with(Budget.Kind.REQUESTS, 1)
          .with(Budget.Kind.GONE, 1)
          .with(Budget.Kind.RESETS, 1);

  @Provide
  Arbitrary<String> shapes() {
    return Arbitraries.of(Shapes.all().keySet().toJavaSet());
  }

  @Provide
  Arbitrary<List<Integer>> choices() {
    return Arbitraries.integers().between(0, 1 << 20).list().ofMinSize(20).ofMaxSize(80);
  }

  /// Returns the states of a walk in which each choice picks one of the enabled events.
  private static Vector<Cluster> walk(Model model, List<Integer> choices) {
    var states = Vector.of(Cluster.initial(model));
    for (int choice : choices) {
      var enabled = states.last().enabled(model);
      if (enabled.isEmpty()) {
        return states;
      }
      states = states.append(after(model, states.last(), enabled.get(choice % enabled.size())));
    }
    return states;
  }

  private static Cluster after(Model model, Cluster cluster, Event event) {
    return switch (cluster.apply(model, event)) {
      case Outcome.Happened(var next) -> next;
      case Outcome.Disabled(var guard) -> throw new AssertionError(event + ": " + guard);
    };
  }

  @Property(edgeCases = EdgeCasesMode.NONE, tries = 300)
  @Tag("exhaustive")
  @Sharded(3)
  void owesIsTrueExactlyIfAWeaklyFairEventIsEnabled(
      @ForAll("shapes") String shape, @ForAll("choices") List<Integer> choices) {
    var model = Model.of(Shapes.named(shape), GENEROUS, TreeSet.empty());
    for (var cluster : walk(model, choices)) {
      assertEquals(
          cluster.enabled(model).exists(cluster::isOwed), RestInvariants.owes(model, cluster));
    }
  }
}
