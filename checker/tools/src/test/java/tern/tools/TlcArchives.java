package tern.tools;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import tern.support.JavaLauncher;
import tern.tla.child.patch.TlcPatches;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Archives the classes of a TLC process, so that the thousand starts in `.ci/run` can map them.
///
/// | file | classes | fits a process that gets Tern's classes from |
/// |---|---|---|
/// | `tlc.jsa` | those of the JDK and of TLC | anywhere |
/// | `tlc.aot` | also Tern's, and all linked | the same jar as this program |
final class TlcArchives {
  private static final String PATCHED = "patched.jar";

  private final Path directory;
  private final Path module;
  private final Path config;

  private TlcArchives(Path directory, Path module, Path config) {
    this.directory = directory;
    this.module = module;
    this.config = config;
  }

  /// Takes the directory for the archives, and the module and the configuration of a sample spec.
  static void main(String[] args) throws IOException, InterruptedException {
    new TlcArchives(Path.of(args[0]), Path.of(args[1]), Path.of(args[2])).write();
  }

  private void write() throws IOException, InterruptedException {
    var tlc = TlcJar.bundled();
    var patched = Files.write(directory.resolve(PATCHED), TlcPatches.apply(tlc.path()));
    Files.setLastModifiedTime(patched, FileTime.fromMillis(0)); // as that of a process

    train("-XX:DumpLoadedClassList=" + directory.resolve("classes"));
    dump(
        List.of(tlc.path()),
        "-Xshare:dump",
        "-XX:SharedClassListFile=classes",
        "-XX:SharedArchiveFile=tlc.jsa");

    train("-XX:AOTMode=record -XX:AOTConfiguration=" + directory.resolve("recorded"));
    dump(
        tlc.childClassPath(),
        "-XX:AOTMode=create",
        "-XX:AOTConfiguration=recorded",
        "-XX:AOTCache=tlc.aot");
  }

  /// Asks a process the usual questions, and then lets it exit in order.
  private void train(String options) {
    System.setProperty("tern.tlc.options", "-XX:TieredStopAtLevel=1 " + options);
    try (var spec = SpecEvaluator.of(module, config, List.of(), TlcJar.bundled())) {
      var start = spec.starts().getFirst();
      var _ = spec.namedSteps(start);
      var _ = spec.service().values(spec.invariants(), start);
      var _ = spec.service().outline();
      var _ = spec.resolved(List.of());
      for (var child : ProcessHandle.current().children().toList()) {
        child.destroy();
        var _ = child.onExit().join();
      }
    }
  }

  private void dump(List<Path> jars, String... options) throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(JavaLauncher.PATH, "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(options));
    var classPath = jars.stream().map(it -> File.pathSeparator + it).collect(joining());
    command.addAll(List.of("-XX:+UseSerialGC", "-Xlog:disable", "-cp", PATCHED + classPath));
    var process = new ProcessBuilder(command).directory(directory.toFile()).inheritIO().start();
    if (process.waitFor() != 0) {
      throw new IOException("cannot archive TLC's classes: " + command);
    }
  }
}
