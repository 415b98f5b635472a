package tern.engine.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Strategy;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.RandomSystem;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.system.Outline;

/// Compares the fuzzer with the explorer on random systems.
class WalkerTest {
  private static final Outline<Integer, RandomSystem.Bit, Integer> OUTLINE =
      new Outline<>(String::valueOf, _ -> "", String::valueOf, String::valueOf);

  @Test
  void aWalkerHasTheStatesAndStepsOfTheExplorer() {
    int compared = 0;
    for (int seed = 0; seed < 60; seed++) {
      var system = seed < 40 ? RandomSystem.of(seed) : RandomSystem.varied(seed);
      var graph =
          new Explorer(1)
              .explore(
                  system, List.of(), new Limits(3_000, Limits.NONE.time()), ExploreProgress.NONE);
      if (graph.complete() && graph.size() > 1) {
        var census = new Census();
        takeEveryStep(new Walker<>(system, List.of(), OUTLINE, census));
        assertEquals(graph.size(), census.states(), "seed " + seed);
        assertEquals(graph.transitions(), census.steps(), "seed " + seed);
        compared++;
      }
    }
    assertTrue(compared >= 25);
  }

  private static void takeEveryStep(Walker<?, ?, ?, ?> walker) {
    var states = new ArrayList<>(List.of(walker.save()));
    var seen = new HashSet<>(states);
    for (int i = 0; i < states.size(); i++) {
      for (int step = 0; walker.restore(states.get(i)) && step < walker.steps(); step++) {
        assertEquals(step, walker.find(walker.choice(step).name()));
        walker.take(step);
        if (seen.add(walker.save())) {
          states.add(walker.save());
        }
      }
    }
  }

  @Test
  @Tag("exhaustive")
  void neitherAFullHeapNorTheSpeedOfThreadsChangesAWalk() {
    for (int seed = 0; seed < 8; seed++) {
      assertEquals(history(seed, false), history(seed, true));
    }
  }

  private static List<Object> history(int seed, boolean forgets) {
    var system = seed < 5 ? RandomSystem.of(seed) : RandomSystem.varied(seed);
    var walker = new Walker<>(system, List.of(), OUTLINE, null);
    var campaign =
        new Campaign(
            walker,
            new CampaignSettings(seed, 10_000, Limits.NONE.time(), 3, 30, Strategy.GUIDED),
            null);
    var history = new ArrayList<Object>();
    campaign.run(hits -> {
      history.add(List.of(hits, campaign.statistics(), campaign.longest()));
      if (forgets) {
        walker.forget();
      }
      return false;
    });
    assertEquals(10_000, campaign.events());
    return history;
  }
}
