package tern.checker.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tern.checker.scenario.Scenario;
import tern.kernel.Rank;

final class ClusterEncodingTest {
  @Test
  void aClientKeepsAllThatItWasTold() {
    var client =
        new ClusterSystem(Scenario.given("clientThird").model())
            .nodes()
            .getLast()
            .told(new Note.Calls(new Rank(0)))
            .told(new Note.IsUp(new Rank(1), /* up= */ false))
            .told(new Note.IsStopped(new Rank(2), /* stopped= */ true))
            .told(new Note.Sends(new Rank(2)));
    var encoding = new ClusterEncoding();
    assertEquals(client, encoding.node(encoding.ofNode(client)));
  }
}
