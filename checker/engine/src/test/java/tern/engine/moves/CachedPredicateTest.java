package tern.engine.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Gossip;
import tern.engine.explore.Limits;
import tern.engine.explore.RandomSystem.Whole;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;

class CachedPredicateTest {
  private static StateGraph<Whole, String> explore(Predicate<Whole> test) {
    return new Explorer(1)
        .explore(
            Gossip.inboxes(10),
            List.of(Question.ofState("Test", Question.Kind.INVARIANT, test)),
            Limits.NONE,
            ExploreProgress.NONE);
  }

  @Test
  void aPropertyIsEvaluatedOnceForEachValueOfTheNodeThatItReads() {
    var calls = new AtomicInteger();
    var graph = explore(it -> calls.incrementAndGet() > 0 && it.nodes().get(1) == 0);
    assertTrue(graph.size() > 100);
    assertEquals(2, calls.get());
  }

  @Test
  void aPropertyWhoseReadsDependOnTheStateHasItsOwnValueInEachState() {
    Predicate<Whole> test =
        it -> {
          int steps = it.nodes().getLast();
          return it.links().get(steps).isEmpty() && it.nodes().get(4 - steps) == 0;
        };
    var graph = explore(test);
    long expected = IntStream.range(0, graph.size()).mapToObj(graph::state).filter(test).count();
    assertTrue(expected > 10 && expected < graph.size() - 10);
    assertEquals(expected, graph.verdicts().getFirst().states());
  }
}
