package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.ceph.codec.SmallModel;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.kernel.KillPoint;
import tern.testing.Sharded;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;

/// Tests that the kernel and the spec have the same state graph when a rank crashes at each kill
/// point.
class KillPointConformanceTest {
  private static final TlcPool TLC = new TlcPool(TlcJar.bundled());

  @AfterAll
  static void close() {
    TLC.close();
  }

  /// Returns a model that reaches the kill point. The importer reaches its last kill point only if
  /// the exporter also crashes.
  private static SmallModel model(KillPoint point) {
    var model = SmallModel.of("bystander").with("Exports", 1);
    return switch (point) {
      case ImportAborting -> model.killing("KillExportAt", 4).killing("KillImportAt", 10);
      default ->
          model.killing(
              point.role() == KillPoint.Role.EXPORTER ? "KillExportAt" : "KillImportAt",
              point.number());
    };
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @EnumSource
  @Tag("exhaustive")
  @Sharded(3)
  void specAndKernelAgreeAfterEachKillPoint(KillPoint point) {
    var model = model(point);
    var graph =
        new Explorer(2)
            .explore(
                new ClusterSystem(model.model()), List.of(), Limits.NONE, ExploreProgress.NONE);
    var outcome =
        Compared.compare(
            graph,
            new MigrationConformanceTest.AsInSpec(),
            model.spec(SmallModel.SPEC, "Migration"),
            ConformProgress.NONE,
            TLC);
    assertInstanceOf(Outcome.Equal.class, outcome);
    assertTrue(graph.size() > 1);
  }
}
