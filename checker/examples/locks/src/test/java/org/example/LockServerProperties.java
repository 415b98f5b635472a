package org.example;

import net.jqwik.api.*;
import net.jqwik.api.constraints.IntRange;
import tern.harness.Fuzz;
import tern.jqwik.Seeds;

class LockServerProperties {
  @Property(tries = 20)
  void theLockIsExclusive(@ForAll @IntRange(min = 2, max = 4) int clients,
      @ForAll(supplier = Seeds.class) long seed) {
    Fuzz.of(new LockServer(clients, 0)).seed(seed).untilFirst().run().requireHolds();
  }
}
