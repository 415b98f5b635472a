package tern.checker.tools.corruption;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tern.checker.ceph.model.ModelFile;
import tern.checker.tools.coverage.AllModels;
import tern.testing.Sharded;
import tern.tla.UserError;

final class StateReportTest {
  private static final int FEW = 8;
  private static final Path SPEC = AllModels.HOME.resolve("spec");
  private static final UndetectedCorruptions UNNOTICED =
      UndetectedCorruptions.read(SPEC.resolve("coverage/unnoticed.json"));

  /// Reads only the stored results, so that a new state component is reported without running the
  /// analysis.
  @Test
  void everyComponentIsInOneOfTheFiles() {
    var noticed = DetectedCorruptions.read(SPEC.resolve("coverage/noticed.json"));
    var report = StateReport.of(noticed, UNNOTICED);
    assertEquals(List.of(), report.problems(), "run checker/tern coverage --state --write");
    assertTrue(Structure.components().containsAll(noticed.keySet()));
  }

  /// Returns each state component, with one detector for all of them.
  static Stream<Arguments> components() {
    var models =
        Detector.MODELS.stream().map(name -> ModelFile.find(SPEC.resolve("models"), name)).toList();
    var detector = Named.of("small models", Detector.in(models));
    return Structure.components().stream().map(it -> Arguments.of(it, detector));
  }

  @ParameterizedTest
  @MethodSource("components")
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  @Sharded(3)
  void aComponentIsDetectedExactlyIfItHasNoReason(String component, Detector detector) {
    var reason = UNNOTICED.of(component);
    var only = sorted(component);
    var noticed = reason.isPresent() ? detector.of(only, 1, FEW) : detector.of(only, 1);
    var line = new StateReport.Line(component, requireNonNull(noticed.get(component)), reason);
    assertEquals(Optional.empty(), line.problem());
  }

  @Test
  void aComponentNeedsEitherAPropertyOrAReason() {
    var noticed = Map.of("Mds.rank", sorted("AInv"), "Mds.map", sorted("BInv"));
    var report =
        StateReport.of(noticed, new UndetectedCorruptions(Map.of("Mds.rank", "It is so.")));
    assertTrue(
        report
            .problems()
            .contains("Mds.rank is listed in unnoticed.json, but AInv detects a wrong value"));
    assertTrue(
        report
            .problems()
            .contains("no property detects a wrong Mds.cache, and unnoticed.json gives no reason"));
    assertEquals(Structure.components().size() - 1, report.problems().size());
  }

  private static SortedSet<String> sorted(String name) {
    return new TreeSet<>(List.of(name));
  }

  @Test
  void aReasonForAnUnknownComponentIsRefused(@TempDir Path directory) throws IOException {
    var file = directory.resolve("unnoticed.json");
    Files.writeString(
        file,
        """
        {"reasons": [{"components": ["Mds.rang"], "why": "It is so."}]}
        """);
    var error = assertThrows(UserError.class, () -> UndetectedCorruptions.read(file));
    assertTrue(
        String.valueOf(error.getMessage()).endsWith("components[0]: no such component"),
        error::getMessage);
  }
}
