package org.example.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.example.simulated.Group.Budgets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replays a short trace of each defect. With {@code -Ddiagrams}, the test also prints it. */
class StoredTracesTest {
  @ParameterizedTest
  @CsvSource({
    "read-commits, Linearizable",
    "stale-vote, OneLeader",
    "departed-voter, Agreement",
    "stale-entry, Agreement",
    "earlier-term, Agreement",
    "higher-term, Progress",
    "old-round, Progress"
  })
  void theTraceViolatesItsProperty(String trace, String property) throws IOException {
    var steps = Files.readAllLines(Path.of("src/test/resources/traces", trace + ".txt"));
    var schedule = Group.fuzz(Budgets.WITH_FAULTS).replay(steps);
    if (Boolean.getBoolean("diagrams")) {
      System.out.println(trace + "\n" + schedule);
    }
    assertEquals(List.of(property), schedule.violated());
  }
}
