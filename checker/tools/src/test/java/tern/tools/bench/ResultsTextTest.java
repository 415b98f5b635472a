package tern.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsTextTest {
  private static final Hardware MACHINE =
      new Hardware(2, "Chip", 24_000_000_000L, "25", "Linux", 90, 0);

  private static Sample sample(long states, double seconds) {
    return new Sample(states, 4 * states, seconds, seconds + 0.4, 2 * seconds, 21.5, 300L << 20);
  }

  private static final Results RESULTS =
      new Results(
          MACHINE,
          new Results.TlcAndExplorer(
              "a A=1",
              sample(1_000, 10),
              new Results.Rates(sample(1_000, 0.5), sample(1_000, 0.2))),
          new Results.Large(
              "b",
              new Results.Rates(sample(9_000, 3), sample(9_000, 2)),
              List.of(sample(9_000, 4), sample(9_000, 4))),
          new Results.SingleRun("f", sample(99_000, 50)),
          new Results.Comparison("c", sample(100, 2), sample(100, 1)),
          new Results.SingleRun("g", sample(500, 1)),
          new Results.SingleRun("d", sample(10, 0.1)),
          new Results.Ladder(
              "e",
              "N",
              List.of(new Results.Rung(1, sample(10, 0.1)), new Results.Rung(2, sample(20, 0.2))),
              new Growth(5, 2)));

  @Test
  void resultsArePrintedAsTables() {
    assertEquals(
        """
        On 2 cores (Chip), 24 GB RAM, 90 ns memory latency, Java 25, Linux, initial load 0.0

        tool                     model  states    steps  wall s  processor s  states/s  peak MB
        TLC, 2 workers, stopped  a A=1   1,000    4,000    10.4         20.0       100      300
        explorer, 1 thread       b       9,000   36,000     3.4          6.0     3,000      300
        explorer, 2 threads      b       9,000   36,000     2.4          4.0     4,500      300
        one of two processes     b       9,000   36,000     4.4          8.0     2,250      300
        one of two processes     b       9,000   36,000     4.4          8.0     2,250      300
        explorer, 2 threads      f      99,000  396,000    50.4        100.0     1,980      300
        TLC, 1 worker            c         100      400     1.4          2.0       100      300
        conform                  c         100      400     2.4          4.0        50      300
        explorer, 1 thread       g         500    2,000     1.4          2.0       500      300
        explorer, 2 threads      d          10       40     0.5          0.2       100      300

        With two threads each, the explorer takes steps 17 times as fast as TLC in wall time, and 50 times in processor time.
        Two threads are 1.50 times as fast as one; two single-threaded processes together are 1.50 times as fast as one.
        The visited set, its index and the paths take 21.5 bytes per state at 9,000 states.
        Exploring 99,000 states peaks at 0.3 GB of memory; the visited set, its index and the paths take 21.5 bytes per state.
        Comparing spec and kernel state by state runs at 0.58 times the rate of TLC alone in wall time, and 0.50 times in processor time.

        Growth with one bound, on the model e
        N  states  seconds  bytes/state  peak MB
        1      10      0.1         21.5      300
        2      20      0.2         21.5      300
        Each increment multiplies the states by 2.0; N=3 would have about 40 states.\
        """,
        String.join("\n", ResultsText.lines(RESULTS)));
  }

  @Test
  void resultsSurviveAJsonRoundTrip() {
    assertEquals(RESULTS, ResultsText.read(ResultsText.json(RESULTS)));
  }
}
