package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.Vector;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.format.TraceFile;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.QuietInvariants;

/// Continues the stored traces in which a client releases a cap unasked.
final class ReleaseTracesTest {
  /// A run, with the invariants that its states have violated.
  private record Run(Model model, Cluster state, Vector<String> violated) {
    /// Takes those steps of a trace that are still enabled, and then fair steps until none is left.
    static Run of(String name, Repair... without) {
      var trace = TraceFile.read(StoredTraces.TESTS.resolve("repaired/" + name + ".ndjson"));
      var model = StoredTraces.model(trace.head(), without);
      return Vector.ofAll(trace.steps())
          .map(it -> Actions.event(Objects.requireNonNull(it.call())).orElseThrow())
          .foldLeft(new Run(model, Cluster.initial(model), Vector.empty()), Run::take)
          .settle();
    }

    Run take(Event event) {
      return state.apply(model, event) instanceof Cluster.Outcome.Happened(var next)
          ? new Run(
              model, next, violated.appendAll(Invariants.violated(model, next).map(Property::name)))
          : this;
    }

    Run settle() {
      return state.enabled(model).find(state::isOwed).map(it -> take(it).settle()).getOrElse(this);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "release-hang",
        "release-in-gather",
        "release-untold-session",
        "release-crosses-grant",
        "release-in-rejoin"
      })
  void theRepairedProtocolComesToRest(String name) {
    var run = Run.of(name);
    assertEquals(Vector.empty(), run.violated);
    assertTrue(QuietInvariants.isQuiet(run.state));
    assertTrue(run.state.clients().values().exists(k -> k.caps().keySet().exists(k::hasReleased)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"release-hang", "release-in-gather"})
  void withoutInviteClientAnExportHangs(String name) {
    assertTrue(Run.of(name, Repair.InviteClient).violated.contains("RestInv"));
  }
}
