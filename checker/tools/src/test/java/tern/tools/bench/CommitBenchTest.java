package tern.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Strategy;
import tern.examples.TwoPhaseCommit;

final class CommitBenchTest {
  @Test
  void bothSearchesVisitEveryState() {
    var lines = new ArrayList<String>();
    var searches = new CommitBench(lines::add).search(3);
    assertEquals(List.of(288L, 288L), searches.stream().map(CommitBench.Search::states).toList());
    assertTrue(lines.getLast().startsWith("On 288 states, Check runs at "), lines.toString());
  }

  @Test
  void walksThatMissTheCommitAreMeasuredToo() {
    var bench = new CommitBench(_ -> {});
    var figure = bench.measureFuzzer(new TwoPhaseCommit(10), Strategy.UNIFORM, 100, 1_000);
    assertEquals("two-phase commit, uniform: no commit", figure.what());
    assertEquals(1_000, figure.events());
  }

  @Test
  void plainWalksReachTheCommitOfFewManagers() {
    var bench = new CommitBench(_ -> {});
    var few = bench.measurePlainWalks(new TwoPhaseCommit(1), 100, 5_000);
    var many = bench.measurePlainWalks(new TwoPhaseCommit(10), 100, 1_000);
    assertEquals("two-phase commit, plain walks: all commit", few.what());
    assertEquals("two-phase commit, plain walks: no commit", many.what());
  }
}
