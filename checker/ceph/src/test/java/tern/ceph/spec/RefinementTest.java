package tern.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.testing.Sharded;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;

/// Tests with TLC the refinements that `spec/README.md` lists.
final class RefinementTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home"), "spec");

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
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
  @Sharded(2)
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

  @Test
  @Tag("exhaustive")
  void theInvariantsOfHandoverAreInductive() throws IOException {
    var config = Files.readString(SPEC.resolve("HandoverInductive.cfg"));
    var result = run(new TlcSpec(SPEC.resolve("Handover.tla"), config));
    assertEquals(new Verdict.Holds(), result.verdict());
    // One of six ranks is the owner beside any candidates, or is the only candidate.
    assertEquals(6 * 32 + 6, result.distinct());
  }

  @Test
  void oneMigrationRefinesHandover() throws IOException {
    var config = Files.readString(SPEC.resolve("OneMigration.cfg"));
    var result = run(new TlcSpec(SPEC.resolve("OneMigration.tla"), config));
    assertEquals(new Verdict.Holds(), result.verdict());
    assertEquals(190, result.distinct());
  }

  @Test
  @Tag("exhaustive")
  void anImporterThatResolvesEarlyBreaksTheRefinement(@TempDir Path copy) throws IOException {
    for (var name : List.of("OneMigration.tla", "Handover.tla", "Ownership.tla")) {
      var text = Files.readString(SPEC.resolve(name));
      Files.writeString(copy.resolve(name), text.replace("== ex = \"over\"", "== TRUE"));
    }
    var spec =
        new TlcSpec(copy.resolve("OneMigration.tla"), "SPECIFICATION Spec PROPERTY HandoverProp");
    assertInstanceOf(Verdict.StepPropertyViolated.class, run(spec).verdict());
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @ValueSource(
      strings = {
        "handover",
        "bystander",
        "cancel",
        "exporter-recovers",
        "importer-dies",
        "both-die",
        "bystander-dies"
      })
  @Tag("exhaustive")
  @Sharded(3)
  void oneAttemptOfMigrationRefinesOneMigration(String model) {
    var config = Specs.sound(Specs.model(model)).checking(List.of(), List.of("OneMigrationProp"));
    assertEquals(new Verdict.Holds(), run(Specs.spec("OneAttempt", config)).verdict());
  }

  @Test
  void theIndexNamesEveryModule() throws IOException {
    var index = Files.readString(SPEC.resolve("README.md"));
    try (var files = Files.list(SPEC)) {
      var missing =
          files
              .map(it -> it.getFileName().toString())
              .filter(it -> it.endsWith(".tla") && !index.contains("(" + it + ")"));
      assertEquals(List.of(), missing.toList());
    }
  }

  private static TlcResult check(Config model) {
    return run(Specs.spec("Refinement", model.checking(List.of(), List.of("HandoverProp"))));
  }

  private static TlcResult run(TlcSpec spec) {
    return TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1));
  }
}
