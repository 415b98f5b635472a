package tern.checker.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.format.TraceFile;
import tern.checker.ceph.fuzz.LazyWalk;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.kernel.cluster.Cluster;

/// Compares spec and kernel on the branches of repairs that the manifest's models seldom or never
/// take. It follows the trace of each violation under the repaired protocol, and goes on until the
/// cluster is at rest.
final class RepairedStepsTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home"));
  private static final String REPAIRED = "checker/ceph/src/test/resources/traces/repaired/";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/findings/split-freeze",
        "spec/findings/late-notify-ack",
        REPAIRED + "unwoken-lookup",
        "spec/findings/nested-expire",
        "spec/findings/readonly-stop",
        REPAIRED + "revoked-cap",
        REPAIRED + "unmounting-flush",
      })
  @Tag("exhaustive")
  void specAndKernelHaveTheSameStepsInEveryState(String file) {
    var trace = TraceFile.read(HOME.resolve(file + ".ndjson"));
    var changes = trace.head().set().entrySet().stream().map(Object::toString).toList();
    var config =
        Specs.model(String.valueOf(trace.head().model()))
            .changed(changes, Protocol.SOUND, List.of());
    try (var both = new ReplayModel(file, config)) {
      var walk = new LazyWalk(both.model, Cluster.initial(both.model), new SplittableRandom(1));
      trace.steps().stream()
          .flatMap(step -> Stream.ofNullable(step.call()))
          .flatMap(call -> Actions.event(call).stream())
          .forEach(event -> {
            assertSameSteps(both, walk);
            walk.take(event); // skips the steps that a repair forbids
          });
      do {
        assertSameSteps(both, walk);
      } while (walk.takeFair());
      assertFalse(walk.events().isEmpty());
    }
  }

  private static void assertSameSteps(ReplayModel both, LazyWalk walk) {
    var state = ReplayModel.CLUSTERS.encode(walk.state());
    assertEquals(
        new HashSet<>(both.specSteps(state)),
        new HashSet<>(both.kernelSteps(state)),
        () -> "after " + walk.events());
  }
}
