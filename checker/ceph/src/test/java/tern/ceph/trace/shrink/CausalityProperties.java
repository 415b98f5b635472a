package tern.ceph.trace.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import tern.ceph.trace.describe.Participant;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;

/// Properties of happens-before and of reduction, checked on random walks.
final class CausalityProperties {

  @Provide
  Arbitrary<Walks> walks() {
    return Arbitraries.longs().map(seed -> Walks.of(new Random(seed), 80));
  }

  /// Checks that happens-before has enough edges: if one were missing, some step's past could not
  /// be replayed alone.
  @Property(tries = 40)
  @Tag("exhaustive")
  void replayingTheCausalPastOfAStepGivesItsNodeTheSameState(@ForAll("walks") Walks walk) {
    var causality = Causality.of(walk.path());
    for (int step = 1; step <= walk.path().length(); step++) {
      var at = causality.at(step);
      var cluster = walk.path().initial();
      for (int earlier : causality.past(step).stream().toArray()) {
        var event = walk.path().steps().get(earlier - 1).event();
        cluster = take(walk.model(), cluster, event);
      }
      var whole = walk.path().steps().get(step - 1).next();
      assertEquals(known(whole, at), known(cluster, at), "after step " + step);
    }
  }

  /// Returns the state of a rank or a client, or a constant for the monitor.
  private static Object known(Cluster cluster, Participant at) {
    return at.isMonitor() ? "" : at.isClient() ? at.clientState(cluster) : at.mds(cluster);
  }

  private static Cluster take(Model model, Cluster cluster, Event event) {
    return switch (cluster.apply(model, event)) {
      case Outcome.Happened(var next) -> next;
      case Outcome.Disabled(var guard) ->
          throw new AssertionError(event + " cannot happen: " + guard);
    };
  }

  @Property(tries = 40)
  @Tag("exhaustive")
  void aVectorClockIsBelowAnotherExactlyIfItsStepComesBefore(@ForAll("walks") Walks walk) {
    var causality = Causality.of(walk.path());
    for (int earlier = 1; earlier <= causality.steps(); earlier++) {
      for (int later = earlier; later <= causality.steps(); later++) {
        var below = causality.clock(earlier);
        var above = causality.clock(later);
        boolean isBelow =
            below.entrySet().stream()
                .allMatch(e -> above.getOrDefault(e.getKey(), 0) >= e.getValue());
        assertEquals(isBelow, causality.isBefore(earlier, later), earlier + " and " + later);
      }
    }
  }

  @Property(tries = 40)
  @Tag("exhaustive")
  void aViolatingWalkIsReducedToAMinimalOneWithTheSameViolation(@ForAll("walks") Walks walk) {
    var reduced = Reducer.reduce(walk.model(), List.of(), walk.path());
    if (reduced.isEmpty()) {
      return;
    }
    var path = reduced.get().path();
    assertTrue(
        names(KernelViolation.at(walk.model(), path))
            .containsAll(names(reduced.get().violations())));
    var cluster = path.initial();
    for (var step : path.steps()) {
      cluster = take(walk.model(), cluster, step.event());
      assertEquals(step.next(), cluster);
    }
    for (int step = 1; step <= path.length(); step++) {
      var one = new BitSet();
      one.set(step);
      var left = new Rerun(walk.model(), path, reduced.get().violations()).without(one);
      assertTrue(left.isEmpty() || left.get().length() == path.length(), "without step " + step);
    }
  }

  private static Set<String> names(List<KernelViolation> breaches) {
    return breaches.stream().map(KernelViolation::name).collect(Collectors.toSet());
  }
}
