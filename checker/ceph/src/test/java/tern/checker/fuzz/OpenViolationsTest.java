package tern.checker.fuzz;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.model.ModelFile;
import tern.kernel.Repair;
import tern.tla.trace.Replay;
import tern.words.causality.Breach;
import tern.words.format.TraceFile;
import tern.words.story.KernelMachine;

/// Pins the violations that the repaired protocol still has at larger bounds. Repairing one makes
/// this test fail; the violation then becomes a finding.
final class OpenViolationsTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home", ".."));

  @Test
  @Tag("exhaustive")
  void eachTraceShowsItsViolationAndIsInTheManual() throws IOException {
    var manual = Files.readString(HOME.resolve("docs/findings.md"));
    try (var files = Files.list(HOME.resolve("spec/open"))) {
      for (var path : files.toList()) {
        assertTrue(violates(path), path.toString());
        assertTrue(manual.contains("spec/open/" + path.getFileName()), path.toString());
      }
    }
  }

  /// Two reversed imports share a session: the first opened it, and the second will close it. The
  /// repair `AwaitReversal` forbids this order.
  @Test
  void aSessionThatAnImportIsStillLoggingIsNoViolation() {
    assertFalse(
        violates(Path.of("src/test/resources/traces/twice-reversed.ndjson"), Repair.AwaitReversal));
  }

  /// A cap that was only reconnected travels with the import message. A restarted rank may stay in
  /// a replica map although it has sent a rejoin to a third rank.
  @ParameterizedTest
  @ValueSource(strings = {"equal-caps", "restarted-holder"})
  void beyondTheBoundsOfTheModelsTheseAreNoViolations(String name) {
    assertFalse(violates(Path.of("src/test/resources/traces", name + ".ndjson")));
  }

  /// Whether a trace of the repaired protocol ends in the violation that its header names.
  private static boolean violates(Path path, Repair... without) {
    var repairs =
        Stream.of(Repair.values())
            .filter(it -> !List.of(without).contains(it))
            .map(Repair::toString)
            .toList();
    var trace = TraceFile.read(path);
    var head = trace.head();
    var file = ModelFile.find(HOME.resolve("spec/models"), String.valueOf(head.model()));
    var model =
        file.model(
            file.changed(head.set().entrySet().stream().map(Object::toString).toList(), repairs));
    var replay =
        assertInstanceOf(
            Replay.Agreement.class, Replay.run(trace, new KernelMachine(model)), path.toString());
    var last = KernelMachine.path(replay.behaviour()).last();
    var breach = Breach.named(String.valueOf(head.violates())).orElseThrow();
    return breach.isIn(model, last, last);
  }
}
