package tern.ceph;

import java.util.stream.IntStream;
import tern.binding.CommandResult;
import tern.binding.RunningCheck;
import tern.ceph.verify.check.Counterexample;
import tern.ceph.verify.check.ExploreReport;
import tern.engine.report.Paper;
import tern.engine.verdict.Skips;
import tern.harness.Result;
import tern.harness.Violation;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Reports the check of a model of Ceph for `tern explore`.
record CephCheck(CephBinding ceph, Skips skips) implements RunningCheck<Cluster, Event> {
  @Override
  public String text(Violation<Cluster, Event> violation, Paper paper) {
    requireEvaluable(violation);
    return Counterexample.of(violation.property(), violation.path()).text();
  }

  @Override
  public CommandResult finish(Result<Cluster, Event> result, double seconds) {
    var graph = result.graph();
    ceph.own().watchIn(IntStream.range(0, graph.resumed()).mapToObj(graph::state));
    var start = ceph.established().withVacuities(ceph.own().vacuities());
    return new ExploreReport(
        ceph,
        result,
        start,
        ceph.own().names().stream().filter(it -> !skips.covers(it)).toList(),
        ceph.own().doubts(),
        seconds);
  }

  /// Throws a `UserError` if an invariant counts as violated only because TLC cannot evaluate it.
  private void requireEvaluable(Violation<Cluster, Event> violation) {
    if (ceph.own().names().contains(violation.property())) {
      ceph.own().requireEvaluable(ceph.behaviour(violation.path()));
    }
  }
}
