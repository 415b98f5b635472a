package tern.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
  @Tag("exhaustive")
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
    var text = output(release, name);
    assertTrue(text.endsWith(expected), text);
  }

  /// Runs a compiled program in a directory, and returns its lines, joined by spaces.
  private String output(Path workingDirectory, String... words) throws Exception {
    var classes = directory + File.pathSeparator + System.getProperty("java.class.path");
    var command =
        new ArrayList<>(
            List.of(
                JavaLauncher.PATH,
                "-XX:TieredStopAtLevel=1",
                "-Dtern.traces=",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                classes));
    command.addAll(List.of(words));
    var process =
        new ProcessBuilder(command)
            .directory(workingDirectory.toFile())
            .redirectErrorStream(true)
            .start();
    try (var output = process.inputReader()) {
      var text = String.join(" ", output.readAllLines());
      assertEquals(0, process.waitFor(), text);
      return text;
    }
  }

  @Test
  @Tag("exhaustive")
  void theProgramsTestsAndAssignmentsOfVersionOneOneRun() throws Exception {
    var release = directory.resolve("release"); // a copy, since the programs write files
    var options = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
    try (var files = Files.walk(RELEASED.resolve("8bbea781"))) {
      for (var file : files.toList()) {
        Files.copy(file, release.resolve(RELEASED.resolve("8bbea781").relativize(file)));
        options.addAll(file.toString().endsWith(".java") ? List.of(file.toString()) : List.of());
      }
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler().run(null, null, null, options.toArray(String[]::new)));
    assertMatches(
        "cover 10 30 30 true \\[].*test true true > stored 2 Offer > read 2 > log ACCEPTED false true"
            + " > log REJECTED true true.*java 2 > stage 2 VIOLATED Once true > exhausted EXHAUSTED"
            + " > history 20 > first Once > failed write true",
        output(release, "Uses"));
    assertMatches("r1: 5 records, has /a, counts 3", output(release, "Journals", "journal"));
    var tests =
        output(
            release,
            "RunTests",
            "SlotsProperties",
            "FuzzPaymentsOnceTest",
            "UnknownCancelTest",
            "rpc.RpcTest#completesACall",
            "raft.RaftTest#electsALeader");
    assertMatches("aQueueFollowsTheSpec SUCCESSFUL", tests);
    assertMatches("aReplayLine FAILED [^>]*after 3 steps", tests);
    assertMatches("theStepsEndWithoutAViolation FAILED [^>]*Once", tests);
    assertMatches("r1DiesOfHandleExportCancelUnknown SUCCESSFUL", tests);
    assertMatches("completesACall FAILED [^>]*does not execute the call", tests);
    assertMatches("electsALeader FAILED [^>]*must become a candidate", tests);
  }

  private static void assertMatches(String pattern, String text) {
    assertTrue(text.matches(".*" + pattern + ".*"), text);
  }
}
