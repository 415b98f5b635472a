package tern.checker.coverage;

import java.nio.file.Path;
import tern.checker.engine.ExploreProgress;
import tern.checker.model.Manifest.Size;
import tern.checker.model.ModelFile;

/// All models that the spec can follow, explored once for all tests of a JVM.
public final class AllModels {
  /// Where the repository is.
  public static final Path HOME = Path.of(System.getProperty("tern.home", ".."));

  private AllModels() {}

  /// The coverage of these models. Computing it explores two million states, so a test that calls
  /// this method has the tag `exhaustive`.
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
