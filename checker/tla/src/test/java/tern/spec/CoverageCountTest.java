package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

final class CoverageCountTest {
  private static final int STATES = 500;

  private final AtomicInteger expansions = new AtomicInteger();
  private final Spec spec = Spec.of("Ring", List.of(state(0)), this::steps);

  record Seen(int x) {}

  static final class RingDriver {
    private int x;

    void add(int n) {
      x = (x + n) % STATES;
    }

    Seen observe() {
      return new Seen(x);
    }
  }

  private static Value state(int x) {
    return Value.record(Map.of("x", Value.of(x)));
  }

  private List<TraceStep> steps(Value state) {
    expansions.incrementAndGet();
    int x = Integer.parseInt(Fields.field(state, "x").toString());
    return List.of(add(x, 1), add(x, 7), add(x, 30));
  }

  private static TraceStep add(int x, int n) {
    return new TraceStep(new ActionCall("Add", List.of(Value.of(n))), state((x + n) % STATES));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 5_000, Long.MAX_VALUE})
  void countsDoNotDependOnTheSizeOfTheCache(long cacheBytes) {
    spec.graph.maxBytes = cacheBytes;
    var states = new HashSet<Value>();
    var edges = new HashSet<List<?>>();
    try (var series = spec.series()) {
      for (int seed = 0; seed < 20; seed++) {
        var behaviour = series.draw(seed, 30);
        behaviour.replayOn(new RingDriver());
        var steps = behaviour.steps();
        steps.forEach(it -> states.add(it.state()));
        for (int i = 1; i < steps.size(); i++) {
          edges.add(List.of(steps.get(i - 1).state(), steps.get(i).action()));
        }
      }
      assertEquals(
          "Ring: 20 traces with 600 steps covered %d states, %d of their %d edges and %2$d of %3$d outcomes. 1 action ran, but the spec may have others."
              .formatted(states.size(), edges.size(), 3 * states.size()),
          series.coverage().toString());
      assertEquals(cacheBytes < Long.MAX_VALUE, expansions.get() > STATES);
    }
  }

  @Test
  void aSpecIsCoveredEvenIfTheCacheHoldsFewOfItsStates() {
    spec.graph.maxBytes = 5_000;
    assertEquals(3 * STATES, spec.cover(RingDriver::new, 1).requireComplete().edges());
  }

  @Test
  void countingStopsWhenTheVisitedStatesFillTheirMemory() {
    var driver = spec.driverClass(new RingDriver());
    var count = new CoverageCount(new DriverUse(), spec.graph, 10_000);
    var at = spec.graph.starts().getFirst();
    count.countState(at);
    for (int i = 0; i < STATES; i++) {
      var edge = at.edges(/* choices= */ false).getFirst();
      count.countStep(driver, /* allowed= */ 1, List.of(edge));
      at = edge.to;
    }
    assertFalse(count.isExact());
    assertNull(count.offered(driver));
    assertTrue(count.covered().states() < STATES / 10);
  }
}
