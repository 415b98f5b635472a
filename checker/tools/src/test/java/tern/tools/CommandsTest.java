package tern.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tern.cli.Main;
import tern.support.JavaLauncher;
import tern.tools.coverage.AllModels;

/// Tests the options and error handling of the maintainers' commands.
final class CommandsTest {
  @ParameterizedTest
  @ValueSource(strings = {"--json-file", "--json"})
  void benchAcceptsBothNamesForItsOutputFile(String option) {
    var parsed = new CommandLine(new BenchCommand()).parseArgs(option, "results.json");
    assertEquals(Path.of("results.json"), parsed.matchedOptionValue("--json", Path.of("")));
  }

  @Test
  @Tag("exhaustive")
  void coverageReportsABadModelFileInOneLine(@TempDir Path directory) throws Exception {
    var model = Files.writeString(directory.resolve("bad.cfg"), "CONSTANTS MaxExports = = 1\n");
    var output = directory.resolve("output");
    var process =
        new ProcessBuilder(
                JavaLauncher.PATH,
                "-Dtern.home=" + AllModels.HOME,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "coverage",
                model.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertTrue(process.waitFor(Duration.ofMinutes(1)), "tern coverage did not end");
    } finally {
      process.destroyForcibly();
    }
    var lines =
        Files.readAllLines(output).stream().filter(it -> !it.contains("Picked up ")).toList();
    assertEquals(2, process.exitValue(), lines::toString);
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(lines.getFirst().startsWith("tern: " + model + ":1:"), lines::toString);
  }
}
