package tern.cli;

import org.junit.jupiter.api.Test;

/// Long runs of `tern run` with real processes. The Maven profile `kills` runs these tests.
class FieldTrials {
  @Test
  void aThousandKillsLoseNothing() {
    System.out.print(
        RunCommandTest.tern(
            0, "run --files 1000 --handovers 3 --kill " + Integer.getInteger("kills", 1000)));
  }

  @Test
  void everyFindingIsReproducedUnlessRepaired() {
    var lead = "run --lead " + System.getProperty("findings", "all");
    System.out.print(
        RunCommandTest.tern(0, lead) + RunCommandTest.tern(0, lead + " --protocol sound"));
  }
}
