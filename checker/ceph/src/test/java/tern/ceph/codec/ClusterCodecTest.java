package tern.ceph.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.explore.ClusterSystem;
import tern.checker.value.Diff;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.kernel.cluster.Cluster;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcJar;

class ClusterCodecTest {
  @Test
  void everyReachableStateSurvivesARoundTrip() {
    var model = SmallModel.of("bystander").with("Exports", 1).with("Trims", 1).model();
    var graph =
        new Explorer(2)
            .explore(new ClusterSystem(model), List.of(), Limits.NONE, ExploreProgress.NONE);
    var codec = new ClusterCodec();
    var remembering = ClusterCodec.remembering();
    for (int number = 0; number < graph.size(); number++) {
      var cluster = graph.state(number);
      var state = codec.encode(cluster);
      assertEquals(cluster, codec.decode(state));
      assertEquals(state, remembering.encode(cluster));
    }
  }

  @Test
  @Tag("exhaustive")
  void defaultConstantsMatchTheSpec() {
    var model = SmallModel.of("one").spec(SmallModel.SPEC, "Properties");
    try (var spec = SpecService.open(TlcJar.bundled(), model, 1)) {
      ModelCodec.DEFAULTS.forEach((name, value) -> assertEquals(value, spec.constant(name), name));
    }
  }

  @Test
  @Tag("exhaustive")
  void theKernelHasTheSpecsShapesAndInitialStates() {
    var model = SmallModel.of("oneWaits").with("Exports", 2).with("Drains", 1);
    try (var spec =
        SpecService.open(TlcJar.bundled(), model.spec(SmallModel.SPEC, "Properties"), 1)) {
      assertEquals(List.of(), Diff.between(spec.constant("Shapes"), ShapeCodecTest.named()));
      var ours = new ClusterCodec().encode(Cluster.initial(model.model()));
      assertEquals(List.of(), Diff.between(spec.initialStates().getFirst(), ours));
      assertEquals(List.of(ours), spec.initialStates());
    }
  }
}
