package tern.checker.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcOptions;
import tern.checker.tlc.TlcResult;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.checker.tlc.Verdict;
import tern.tla.config.Config;

/// Tests with TLC that `Migration` refines `Handover`, and that `Handover` refines `Ownership`.
final class RefinementTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home"), "spec");

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void handoverRefinesOwnership() throws IOException {
    var config = Files.readString(SPEC.resolve("Handover.cfg"));
    var result = run(new TlcSpec(SPEC.resolve("Handover.tla"), config));
    assertEquals(new Verdict.Holds(), result.verdict());
    assertEquals(225, result.distinct());
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @ValueSource(strings = {"client", "exporter-recovers"})
  @Tag("exhaustive")
  void migrationRefinesHandover(String model) {
    assertEquals(new Verdict.Holds(), check(Specs.sound(Specs.model(model))).verdict());
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  void withoutItsRepairsMigrationDoesNotRefineHandover() {
    var verdict = check(Specs.model("recovers-again").config()).verdict();
    assertInstanceOf(Verdict.StepPropertyViolated.class, verdict);
  }

  private static TlcResult check(Config model) {
    return run(Specs.spec("Refinement", model.checking(List.of(), List.of("HandoverProp"))));
  }

  private static TlcResult run(TlcSpec spec) {
    return TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1));
  }
}
