package tern.words.why;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.checker.findings.ReplayedFinding;
import tern.checker.model.ModelFile;
import tern.kernel.cluster.Model;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tern.words.codec.ClusterCodec;
import tern.words.codec.ModelIdentifiers;
import tern.words.codec.SmallModel;
import tern.words.format.TraceFile;
import tern.words.story.KernelMachine;

final class HeaderValidationTest {
  private static Model model(Finding finding) {
    ModelFile file = ModelFile.find(SmallModel.SPEC.resolve("models"), finding.model());
    return file.model(file.changed(finding.changes(), finding.head().repairs()));
  }

  /// Checks every finding, including those with failures, clients and stopped ranks.
  @Test
  void eachFindingsTraceHasValidNamesAndViolatesItsProperty() {
    for (Finding finding : Findings.of(SmallModel.SPEC).all()) {
      Model model = model(finding);
      Trace trace =
          TraceFile.read(ReplayedFinding.trace(SmallModel.SPEC.resolve("findings"), finding));
      assertEquals(finding.property(), trace.head().violates());
      assertDoesNotThrow(() -> HeaderValidation.requireNames(trace, model), finding.name());
      ValuePath behaviour = TraceReplay.run(trace, new KernelMachine(model)).behaviour();
      assertDoesNotThrow(
          () -> HeaderValidation.requireViolation(trace, model, behaviour), finding.name());
      ClusterCodec clusters = ClusterCodec.among(ModelIdentifiers.of(model.shape()));
      for (int i = 0; i <= behaviour.moves().size(); i++) {
        var state = behaviour.state(i);
        assertEquals(state, clusters.encode(clusters.decode(state)));
      }
    }
  }
}
