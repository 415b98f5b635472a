package tern.cli.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.support.JavaLauncher;

/// Checks that the journal, the traces, the `Replay:` line and the generated tests of an earlier
/// release still open.
final class ReleasedProgramTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");

  @TempDir private Path directory = Path.of("");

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
  void theFilesAndTestsOfVersionOneOneOpen() throws Exception {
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
        output(release, "RunTests", "SlotsProperties", "FuzzPaymentsOnceTest", "UnknownCancelTest");
    assertMatches("aQueueFollowsTheSpec SUCCESSFUL", tests);
    assertMatches("aReplayLine FAILED [^>]*after 3 steps", tests);
    assertMatches("theStepsEndWithoutAViolation FAILED [^>]*Once", tests);
    assertMatches("r1DiesOfHandleExportCancelUnknown SUCCESSFUL", tests);
  }

  private static void assertMatches(String pattern, String text) {
    assertTrue(text.matches(".*" + pattern + ".*"), text);
  }
}
