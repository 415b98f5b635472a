package tern.checker.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommitBenchTest {
  @Test
  void bothSearchesVisitEveryState() {
    var lines = new ArrayList<String>();
    var searches = new CommitBench(lines::add).search(3);
    assertEquals(List.of(288L, 288L), searches.stream().map(CommitBench.Search::states).toList());
    assertTrue(lines.getLast().startsWith("On 288 states, Check runs at "), lines.toString());
  }
}
