package org.example.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replays the hang of a throttled call. With {@code -Ddiagrams}, the test also prints it. */
class StoredTraceTest {
  @Test
  void aCallThatBeginsWhileThrottledCanHang() throws IOException {
    var steps = Files.readAllLines(Path.of("src/test/resources/throttled-hedge.txt"));
    var schedule = Client.fuzz(Policy.THROTTLED_HEDGING).replay(steps);
    if (Boolean.getBoolean("diagrams")) {
      System.out.println(schedule);
    }
    assertEquals(List.of("EveryCallEnds"), schedule.violated());
  }
}
