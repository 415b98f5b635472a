package tern.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.tla.support.JavaLauncher;

/// Checks that programs written against released versions still compile and run, and that class
/// files of the first release still run.
final class ReleasedProgramTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final List<String> FOUND =
      List.of(
          "enabled: ExportDir[r=0, d=/a, p=1]",
          "exports: 1",
          "clusters: 17, depth 17",
          "lamp: 3 states, Press, Light",
          "conformance: 3 states, 96544dfd1d9d2ff481b1202cfa50b94b",
          "scenario: as it was");

  @TempDir private Path directory = Path.of("");

  private Object run(Path classes) throws Exception {
    try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      return loader
          .loadClass("released.Program")
          .getMethod("run", Path.class)
          .invoke(null, directory);
    }
  }

  @Test
  void theReleasedClassFilesRun() throws Exception {
    assertEquals(FOUND, run(RELEASED.resolve("program.jar")));
  }

  @Test
  @Tag("exhaustive")
  void theReleasedSourceCompilesAndRuns() throws Exception {
    var messages = new StringWriter();
    var compiler = ToolProvider.getSystemJavaCompiler();
    var files = compiler.getStandardFileManager(null, null, null);
    var options = List.of("-proc:none", "-d", directory.toString());
    var source = files.getJavaFileObjects(RELEASED.resolve("Program.java"));
    assertTrue(
        compiler.getTask(messages, files, null, options, null, source).call(), messages.toString());
    assertEquals(FOUND, run(directory));
  }

  @ParameterizedTest
  @CsvSource({
    "Uses, states 27 violated Honest simulation [Once] replay [Once] same graph 9 12",
    "Patterns, result Honest voter Vote fuzzed [Once] local Buy link FIFO",
  })
  void aProgramWithActorsCompilesForJava21AndRuns(String name, String expected) throws Exception {
    var release = RELEASED.resolve("3c3f7c36");
    var sources = release.resolve("program");
    String[] options = {
      "--release=21",
      "--source-path=" + sources,
      "-d",
      directory.toString(),
      sources.resolve(name + ".java").toString()
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
    var classes = directory + File.pathSeparator + System.getProperty("java.class.path");
    var process =
        new ProcessBuilder(JavaLauncher.PATH, "-XX:TieredStopAtLevel=1", "-cp", classes, name)
            .directory(release.toFile())
            .redirectErrorStream(true)
            .start();
    try (var output = process.inputReader()) {
      var text = String.join(" ", output.readAllLines());
      assertEquals(0, process.waitFor(), text);
      assertTrue(text.endsWith(expected), text);
    }
  }
}
