package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.ceph.fuzz.LazyWalk;
import tern.ceph.model.file.Manifest.Protocol;
import tern.kernel.cluster.Cluster;
import tern.testing.Sharded;

/// Compares spec and kernel on the branches of repairs that the manifest's models seldom or never
/// take. It follows the trace of each violation under the repaired protocol, and goes on until the
/// cluster is at rest.
@ResourceLock(SharedTlc.LOCK)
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
  @Sharded(2)
  void specAndKernelHaveTheSameStepsInEveryState(String file) {
    var path =
        Counterexamples.read(
            HOME.resolve(file + ".ndjson"), Protocol.SOUND, ReplayPath.Kind.LENIENT);
    var model = path.model().kernel();
    var walk = new LazyWalk(model, Cluster.initial(model), new SplittableRandom(1));
    path.steps().forEach(walk::take); // skips the steps that a repair forbids
    boolean moves = true;
    while (moves) {
      moves = walk.takeFair();
    }

    var sides = new SideBySide(path);
    sides.compareSuccessors();
    for (var step : walk.events()) {
      sides.take(step);
      sides.compareSuccessors();
    }
    assertTrue(sides.steps() > 0);
  }
}
