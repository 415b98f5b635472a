package tern.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import tern.engine.explore.Limits;
import tern.engine.explore.Stop;

class ExploreLimitsTest {
  @Test
  void noMessageSuggestsMoreStatesThanTheExplorerHolds() {
    var options = new ExploreLimits();
    var high = new Limits(1_500_000_000, Duration.ofDays(1));
    assertEquals("--max-states", options.limitName(Stop.STATES, high));
    assertEquals("--max-states 2000000000", options.raisedOption(Stop.STATES, high));
    assertEquals(
        "the explorer's limit of 2,000,000,000 states",
        options.limitName(Stop.STATES, Limits.NONE));
    assertEquals("--time", options.limitName(Stop.TIME, Limits.NONE));
  }
}
