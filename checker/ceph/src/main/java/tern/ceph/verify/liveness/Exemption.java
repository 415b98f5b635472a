package tern.ceph.verify.liveness;

import java.util.Optional;
import tern.ceph.model.claims.ExemptWait;
import tern.ceph.trace.describe.SpentBudget;
import tern.engine.liveness.Obligation;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Step;
import tern.kernel.Waiter;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.RestInvariants;

/// The exempt wait that keeps a task from ending.
///
/// @param remedy the condition under which the task can end, such as `with MaxStandbys = 1`
/// @param remedied the state in which that condition is met
record Exemption(ExemptWait kind, String remedy, Cluster remedied) {
  /// The sentence that limits the claim to one counterexample.
  static final String CAVEAT = "Other counterexamples may be real hangs.";

  /// Returns the exempt wait that keeps `task` in progress in `state`, if there is one. No fair
  /// action may be enabled, `RestInv` must hold, and the kernel must be able to end the task after
  /// the remedy. A task that hangs beside an exempt wait therefore has no exemption.
  static Optional<Exemption> of(Model model, Cluster state, Obligation task) {
    var steps = state.steps(model).filter(it -> state.isOwed(it.event()));
    if (steps.exists(it -> FairSource.of(it.event()) != null && !it.next().equals(state))
        || !QuiescenceSearch.AT_REST.holds(model, state)) {
      return Optional.empty();
    }
    boolean timesOut = steps.exists(it -> it.event() instanceof Event.FindStaleExportFreeze);
    return candidate(model, state, timesOut)
        .filter(it -> QuiescenceSearch.canEnd(model, it.remedied, task));
  }

  /// Returns the wait because of which `RestInv` holds in a state with unfinished work.
  private static Optional<Exemption> candidate(Model model, Cluster state, boolean timesOut) {
    if (timesOut) {
      var remedy = "by FindStaleExportFreeze, which is not assumed fair";
      return Optional.of(new Exemption(ExemptWait.FREEZE, remedy, state));
    }
    if (state.mds().values().exists(RestInvariants::isInjected)) {
      var remedy = "when a new client connects (mds_inject_migrator_session_race)";
      var woken =
          state
              .mds()
              .mapValues(m ->
                  RestInvariants.isInjected(m)
                      ? Step.begin(model.rules(), m).wakeAll(Waiter.On.Connection).mds()
                      : m);
      return Optional.of(new Exemption(ExemptWait.CLIENT, remedy, state.withMds(woken)));
    }
    int failed = state.monitor().map().state().count(it -> it._2 == MdsMap.State.FAILED);
    if (failed == 0) {
      return Optional.empty();
    }
    var remedy =
        "with %s = %s"
            .formatted(SpentBudget.constant(Kind.STANDBYS), model.bounds().standbys() + failed);
    var raised = state.withBudget(state.budget().with(Kind.STANDBYS, failed));
    return Optional.of(new Exemption(ExemptWait.STANDBY, remedy, raised));
  }

  /// Returns a sentence that names the wait and its remedy.
  String sentence() {
    return "\"No hang\" exempts %s; this one can end %s.".formatted(kind, remedy);
  }
}
