package tern.ceph;

import java.util.Optional;
import java.util.stream.Stream;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.ceph.verify.liveness.LivenessReport;
import tern.engine.report.Paper;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tools.jackson.databind.node.ObjectNode;

/// The liveness report of one model, with its shortest counterexample.
public record CephLiveness(CephBinding binding, LivenessReport report, Skips skips)
    implements CommandResult {
  @Override
  public Judgement judgement() {
    var asked = binding.file().properties().temporalNames();
    return new Judgement(!report.holds(), binding.established().doubtsAbout(asked), skips);
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return CommandResult.text(
            Stream.concat(report.lines().stream(), skips.line().stream()).toList())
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
