package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tern.checker.conform.SameGraph;
import tern.harness.*;

class LockServerTest {
  @Test
  void everyPropertyHoldsIfNoLeaseExpires() {
    Check.of(new LockServer(2, 0)).requireHolds();
  }

  @Test
  void anExpiredLeaseLetsTwoClientsHoldTheLock() {
    var result = Check.of(new LockServer(2, 1)).run();
    System.out.println(result);
    assertEquals("Exclusive", result.violations().getFirst().property());
  }

  @Test
  void javaAndTlaHaveTheSameStateGraph() {
    SameGraph.require(new LockServer(2, 1), Path.of("src/main/tla/LockServer.tla"));
  }
}
