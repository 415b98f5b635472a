package tern.checker.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tern.checker.scenario.Scenario;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.jqwik.Schedules;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;

/// Checks an invariant that is written in Java, as `docs/verify.md` shows it.
final class JavaInvariantTest {
  private static final PrintStream STANDARD_ERROR = System.err;

  private final ClusterSystem system =
      new ClusterSystem(Scenario.given("attempts").allowing(Kind.EXPORTS, 2).model());

  /// Hides the notes of a pass, since Maven shows this module's output for the sake of the replay.
  @BeforeAll
  @BeforeContainer
  static void hideNotes() {
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
  }

  @AfterAll
  @AfterContainer
  static void showNotes() {
    System.setErr(STANDARD_ERROR);
  }

  private static boolean isPaired(Cluster cluster) {
    for (Mds importer : cluster.mds().values()) {
      for (var entry : importer.imports()) {
        var peer = entry._2.peer();
        var exporter = cluster.rank(peer);
        var inFlight = cluster.channel(peer, importer.rank());
        if (!exporter.exports().containsKey(entry._1) && inFlight.isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  @Test
  void importsArePairedInEveryState() {
    Check.of(system).always("Paired", cluster -> isPaired(cluster)).requireHolds();
  }

  @Property(tries = 100)
  void importsArePairedInRandomOrders(@ForAll("orders") Schedule<Cluster, Event> order) {
    order.requireHolds();
  }

  @Provide
  Arbitrary<Schedule<Cluster, Event>> orders() {
    return Schedules.of(Fuzz.of(system).always("Paired", cluster -> isPaired(cluster)), 400);
  }

  @Test
  void aCounterexampleNamesTheRanksAsTheCommandsDo() {
    var check =
        Check.of(system).always("NoImport", it -> it.mds().forAll(m -> m._2.imports().isEmpty()));
    var diagram =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getCause());
    assertTrue(diagram.matches("(?s).*\\br0 +r1\\b.*"), diagram);
  }

  @Test
  void theMonitorAndTheClientsHaveTheirNames() {
    var withClient = new ClusterSystem(Scenario.given("client").model());
    var names = IntStream.range(0, withClient.nodes().size()).mapToObj(withClient::name).toList();
    assertEquals(List.of("r0", "r1", "monitor", "c1"), names);
  }
}
