package tern.checker.ceph;

import java.util.Optional;
import tern.checker.binding.CommandResult;
import tern.checker.binding.Detail;
import tern.checker.binding.TraceView;
import tern.checker.ceph.liveness.LivenessReport;
import tern.harness.Paper;
import tools.jackson.databind.node.ObjectNode;

/// The liveness report of one model, with its shortest counterexample.
record CephLiveness(CephBinding binding, LivenessReport report) implements CommandResult {
  @Override
  public boolean holds() {
    return report.holds();
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return CommandResult.text(report.lines())
        + counterexample().map(it -> "\n" + it.diagram(paper, detail)).orElse("");
  }

  @Override
  public ObjectNode json() {
    return report.json();
  }

  @Override
  public Optional<TraceView> counterexample() {
    return report
        .story()
        .shortest(report.liveness(), binding::repairs)
        .map(it -> binding.explainer().explain(it.behaviour(), it.ending()));
  }
}
