package tern.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.support.UserError;
import tern.tools.bench.ExploreBench.Comparison;

final class ExploreBenchTest {
  private static Sample search(long states, double processor) {
    return Sample.withoutMemory(states, /* transitions= */ 0, 1, 1, processor);
  }

  @Test
  void searchesWithDifferentCountsAreNotCompared() {
    var error =
        assertThrows(
            UserError.class,
            () -> Comparison.of(ExploreBench.TINY, search(1_000, 8), search(999, 2)));
    assertTrue(
        String.valueOf(error.getMessage()).endsWith("TLC finds 1,000 states, but explore 999"));
  }

  @Test
  void theMeanOfTheProcessorSpeedsIsGeometric() {
    var twice = Comparison.of(ExploreBench.TINY, search(5, 6), search(5, 3));
    var eightTimes = Comparison.of(ExploreBench.TINY, search(5, 8), search(5, 1));
    assertEquals(4, ExploreBench.meanSpeed(List.of(twice, eightTimes)), 1e-9);
  }
}
