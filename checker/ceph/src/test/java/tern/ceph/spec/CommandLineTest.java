package tern.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Manifest.Size;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.Property.Kind;
import tern.support.Cleanup;
import tern.support.JavaLauncher;
import tern.testing.Sharded;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;

/// Tests that the models run from TLC's own command line, as the module `MCMigration` describes.
///
/// By default only the models with up to 200 states run. `-Dtlc.states=30000` runs all models of
/// the default set.
final class CommandLineTest {
  private static final Path MODELS = Path.of(System.getProperty("tern.home"), "spec", "models");
  private static final Manifest MANIFEST = Manifest.read(MODELS.resolve("manifest.json"));
  private static final int STATES = Integer.getInteger("tlc.states", 200);

  @TempDir private Path directory;

  private static Stream<String> small() {
    return MANIFEST.models().stream()
        .filter(model -> model.size() == Size.DEFAULT && states(model.name()) <= STATES)
        .map(Manifest.Entry::name);
  }

  private static long states(String model) {
    var entry = MANIFEST.entry(model).orElseThrow();
    return Objects.requireNonNull(entry.protocols().get(Protocol.SEED), model).distinct();
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @MethodSource("small")
  @Tag("exhaustive")
  @Sharded(3)
  void aModelRuns(String model) throws Exception {
    assertHolds(states(model), tlc("-config", model + ".cfg", "MCMigration"));
  }

  /// Runs a model file that sets every bound, as all models of the first release did.
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  void aModelMayNameEveryBound() throws Exception {
    var file = Path.of("../cli/src/test/resources/released/own.cfg").toAbsolutePath();
    assertHolds(states("cancel"), tlc("-deadlock", "-config", file.toString(), "MCMigration"));
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  void withoutAModelEverythingIsChecked() throws Exception {
    assertHolds(states("handover"), tlc("MCMigration"));
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  @Tag("exhaustive")
  void aPathThatEndsInASlashIsRefused() throws Exception {
    var module = directory.resolve("Home.tla");
    Files.writeString(
        module,
        """
        ---- MODULE Home ----
        EXTENDS Migration
        HomeTree == Topology(2, {"/", "/home/"}, "/" :> 0, {})
        ====
        """);
    Files.writeString(
        directory.resolve("Home.cfg"), "SPECIFICATION Spec CONSTANT Shape <- HomeTree");
    var output = tlc(module.toString());
    assertTrue(output.contains("'/home/' is not a valid path"), output);
    assertTrue(output.contains("Error:"), output);
  }

  @Test
  void theDefaultConfigurationChecksEveryInvariantAndTheRefinements() throws IOException {
    var file = MODELS.resolve("MCMigration.cfg");
    var config = Config.parse(file.toString(), Files.readString(file));
    assertEquals(names(Kind.INV), new TreeSet<>(config.invariants()));
    assertEquals(names(Kind.PROP), new TreeSet<>(config.properties()));
    assertEquals(
        Specs.model("handover").config().constants(),
        config.withDefaults(ModelCodec.DEFAULTS).constants());
  }

  private static Set<String> names(Kind kind) {
    var properties = Invariants.mustHold().filter(it -> it.kind() == kind);
    return new TreeSet<>(properties.map(Property::name).asJava());
  }

  private static void assertHolds(long states, String output) {
    assertTrue(output.contains("No error has been found."), output);
    assertTrue(output.contains(", " + states + " distinct states found, 0 states left"), output);
  }

  private String tlc(String... arguments) throws IOException, InterruptedException {
    var command =
        new ArrayList<>(
            List.of(
                JavaLauncher.PATH,
                "-XX:+UseSerialGC",
                // These small models finish before the C2 compiler would pay off.
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-DTLA-Library=..",
                "-cp",
                TlcJar.bundled().path().toString(),
                "tlc2.TLC",
                "-metadir",
                directory.resolve("states").toString()));
    command.addAll(List.of(arguments));
    var output = directory.resolve("output");
    var process =
        Cleanup.start(
            new ProcessBuilder(command)
                .directory(MODELS.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile()));
    process.getOutputStream().close();
    process.waitFor();
    return Files.readString(output);
  }
}
