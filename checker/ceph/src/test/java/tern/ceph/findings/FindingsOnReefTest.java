package tern.ceph.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Event;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Call;

/// Compares the protocol `reef` with the evidence on real Reef: it must have exactly the findings
/// that Reef has.
final class FindingsOnReefTest {
  private static final Path SPEC = SmallModel.SPEC;

  @Test
  @Tag("exhaustive")
  void aFindingsTraceEndsInItsViolationExactlyIfReefHasTheFinding() {
    var disagreements = new TreeMap<String, String>();
    for (var witness : ReplayedFinding.all(SPEC, Findings.of(SPEC))) {
      var finding = witness.finding();
      var ending = ending(witness, ReplayedFinding.model(SPEC, finding).withReef(true));
      boolean agrees =
          switch (finding.evidence().on(Release.REEF)) {
            case REPRODUCED, READ -> ending.equals("violated");
            case FIXED, NOT_REPRODUCED -> !ending.equals("violated");
            case MODEL_ONLY -> true;
          };
      if (!agrees) {
        disagreements.put(finding.name(), ending);
      }
    }
    assertEquals(Map.of(), disagreements);
  }

  private static String ending(ReplayedFinding witness, Model model) {
    var before = Cluster.initial(model);
    var state = before;
    for (var step : witness.steps()) {
      before = state;
      if (!(state.apply(model, step.event()) instanceof Cluster.Outcome.Happened(var next))) {
        return step.event() + " is disabled";
      }
      state = withoutSecondOpens(model, next);
    }
    var property = witness.finding().property();
    return KernelViolation.in(model, before, state).stream()
            .anyMatch(it -> it.name().equals(property))
        ? "violated"
        : "holds";
  }

  /// Delivers Reef's answers to requests for sessions that are open already, which the traces of
  /// Nautilus lack and clients ignore.
  private static Cluster withoutSecondOpens(Model model, Cluster state) {
    for (var client : state.clients()) {
      for (var r : client._2.sessions().filterValues(Standing.OPEN::equals).keySet()) {
        if (Calls.line(state.calls(), client._1, r).heard() instanceof Call.SessionOpen(var seq)
            && seq > 0
            && state.apply(model, new Event.ClientHandleSession(client._1, r))
                instanceof Cluster.Outcome.Happened(var next)) {
          return withoutSecondOpens(model, next);
        }
      }
    }
    return state;
  }
}
