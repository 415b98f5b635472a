package tern.checker.ceph;

import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.binding.CommandResult;
import tern.checker.binding.Detail;
import tern.checker.binding.TraceView;
import tern.checker.ceph.liveness.LivenessReport;
import tern.checker.engine.Warning;
import tern.harness.Paper;
import tern.tla.config.Config.Behaviours.Specification;
import tools.jackson.databind.node.ObjectNode;

/// The liveness report of one model, with its shortest counterexample.
record CephLiveness(CephBinding binding, LivenessReport report) implements CommandResult {
  @Override
  public boolean holds() {
    return report.holds();
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return CommandResult.text(Stream.concat(report.lines().stream(), warning().stream()).toList())
        + counterexample().map(it -> "\n" + it.diagram(paper, detail)).orElse("");
  }

  @Override
  public ObjectNode json() {
    var json = report.json();
    warning().ifPresent(it -> json.putArray("warnings").add(it));
    return json;
  }

  /// Warns if the model's file chooses other fairness assumptions than the check has made.
  private Optional<String> warning() {
    return binding.file().properties().behaviours() instanceof Specification(var name)
            && name.startsWith("Without")
        ? Optional.of(
            Warning.of("SPECIFICATION %s was ignored; --without drops fairness".formatted(name))
                .sentence())
        : Optional.empty();
  }

  @Override
  public Optional<TraceView> counterexample() {
    return report
        .story()
        .shortest(report.liveness(), binding::repairs)
        .map(it -> binding.explainer().explain(it.behaviour(), it.ending()));
  }
}
