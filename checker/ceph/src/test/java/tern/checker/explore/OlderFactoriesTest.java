package tern.checker.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeMap;
import org.junit.jupiter.api.Test;
import tern.checker.scenario.Scenario;
import tern.kernel.Rank;

/// Tests the stable ways to build a cluster's nodes that only programs of earlier releases use.
final class OlderFactoriesTest {
  @Test
  void shorterConstructorsGiveTheInitialNodes() {
    var nodes = ClusterSystem.withinBounds(Scenario.given("client").model()).nodes();
    var rank = (Member.AtRank) nodes.getFirst();
    var client = (Member.AtClient) nodes.getLast();
    assertEquals(rank, new Member.AtRank(rank.mds(), rank.standing(), rank.gone()));
    assertEquals(client, new Member.AtClient(client.client(), client.state(), client.called()));
  }

  @Test
  @SuppressWarnings("deprecation")
  void theNoteOfACrashLeavesAClientUnchanged() {
    var system = ClusterSystem.withinBounds(Scenario.given("client").model());
    var client = system.nodes().getLast();
    assertEquals(
        client,
        system.told(system.nodes().size() - 1, client, new Note.Dies(Rank.ROOT, TreeMap.empty())));
  }
}
