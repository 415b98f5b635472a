package tern.tools.coverage;

import java.nio.file.Path;
import tern.ceph.model.file.Manifest.Size;
import tern.ceph.model.file.ModelFile;
import tern.engine.explore.ExploreProgress;

/// The coverage of all models that are small enough for TLC, computed once per JVM and shared by
/// the tests.
public final class AllModels {
  /// The root directory of the repository.
  public static final Path HOME = Path.of(System.getProperty("tern.home", ".."));

  private AllModels() {}

  /// Returns the coverage of all but the large models. Computing it explores two million states, so
  /// a test that calls this method must have the tag `exhaustive`.
  public static Coverage coverage() {
    return Explored.COVERAGE;
  }

  private static final class Explored {
    private static final Coverage COVERAGE =
        Coverage.of(
            ModelFile.upTo(HOME.resolve("spec/models"), Size.ALL),
            Runtime.getRuntime().availableProcessors(),
            (_, _) -> ExploreProgress.NONE);
  }
}
