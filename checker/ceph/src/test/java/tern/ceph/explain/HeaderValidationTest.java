package tern.ceph.explain;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.codec.SmallModel;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.kernel.cluster.Model;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

final class HeaderValidationTest {
  private static Model model(Finding finding) {
    ModelFile file = ModelFile.find(SmallModel.SPEC.resolve("models"), finding.model());
    return file.model(file.changed(finding.changes(), finding.head().repairs()));
  }

  /// Checks every finding, including those with failures, clients and stopped ranks.
  @Test
  @Tag("exhaustive")
  void eachFindingsTraceHasValidNamesAndViolatesItsProperty() {
    for (Finding finding : Findings.of(SmallModel.SPEC).all()) {
      Model model = model(finding);
      Trace trace =
          TraceFile.read(ReplayedFinding.trace(SmallModel.SPEC.resolve("findings"), finding));
      assertEquals(finding.property(), trace.head().violates());
      assertDoesNotThrow(
          () -> HeaderValidation.requireNames(trace, model, Set.of()), finding.name());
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
