package tern.tools.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import tern.examples.TwoPhaseCommit;
import tern.harness.Check;
import tern.tla.tlc.TlcJar;
import tern.tools.coverage.AllModels;

final class PlainTlcTest {
  @Test
  void tlcReportsTheCountsOfTheJavaExample() {
    var module = AllModels.HOME.resolve("checker/examples/src/main/tla/TwoPhaseCommit.tla");
    var tlc =
        new PlainTlc(TlcJar.bundled(), module, "", "SPECIFICATION Spec CONSTANT managers = 3");
    var graph = Check.of(new TwoPhaseCommit(3)).run().graph();

    var search = tlc.search(1, Duration.ofMinutes(10));

    assertEquals(graph.size(), search.sample().states());
    assertEquals(graph.size(), search.expanded());
    assertEquals(graph.transitions(), search.sample().transitions());
    if (!OS.MAC.isCurrentOs()) { // there, Java cannot read another process's processor time
      assertTrue(search.sample().processor() > 0);
    }
  }
}
