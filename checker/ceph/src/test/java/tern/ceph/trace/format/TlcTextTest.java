package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.StepDescription;
import tern.ceph.trace.describe.TraceDescription;
import tern.support.Cleanup;
import tern.support.JavaLauncher;
import tern.tla.tlc.TlcJar;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Replays and describes the output that TLC prints when a user runs it on the spec.
final class TlcTextTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home", ".."), "spec");

  @Test
  @Tag("exhaustive")
  void aCounterexampleOfTlcIsReplayedAndExplained(@TempDir Path directory) throws Exception {
    ModelFile model = ModelFile.find(SPEC.resolve("models"), "cancel");
    Trace trace = TraceFile.parse("tlc.out", tlc(directory, model));

    KernelMachine machine = new KernelMachine(ModelCodec.decode(model.config().constants()));
    TraceReplay.Agreement agreement =
        assertInstanceOf(TraceReplay.Agreement.class, TraceReplay.run(trace, machine));

    List<StepDescription> scenes = TraceDescription.of(agreement.behaviour()).steps();
    assertEquals("HandleExportCancel(r1, r0)", scenes.getLast().title());
    assertEquals(
        List.of("✗ aborts on assertion HandleExportCancelUnknown"), scenes.getLast().changes());
    List<StepDescription> alone = TraceDescription.of(ValuePath.of(trace)).steps();
    assertEquals(
        scenes.stream().map(StepDescription::changes).toList(),
        alone.stream().map(StepDescription::changes).toList());
    assertEquals(scenes.getLast().title(), alone.getLast().title());
    assertEquals("ExportDir", alone.getFirst().title());
  }

  /// Returns TLC's output for the model, with the invariant that no assertion fails.
  private static String tlc(Path directory, ModelFile model) throws Exception {
    try (Stream<Path> files = Files.list(SPEC)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".tla")).toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    Files.writeString(
        directory.resolve("Properties.cfg"),
        model.config().checking(List.of("NoAssertionInv"), List.of()).text());
    Path output = directory.resolve("output");
    Process process =
        Cleanup.start(
            new ProcessBuilder(
                    JavaLauncher.PATH,
                    "-XX:+UseParallelGC",
                    "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")),
                    "-cp",
                    TlcJar.bundled().path().toString(),
                    "tlc2.TLC",
                    "-deadlock",
                    "-workers",
                    "1",
                    "Properties.tla")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile()));
    process.getOutputStream().close();
    assertEquals(12, process.waitFor(), () -> "TLC finds a violation");
    String text = Files.readString(output);
    assertTrue(text.contains("Error: Invariant NoAssertionInv is violated."), text);
    return text;
  }
}
