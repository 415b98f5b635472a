package tern.cli;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.cli.MainTest.tern;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyAnswerTest {
  private static final String ENDLESS = "org.example.Endless";
  private static final String VIOLATION = "✗ Small does not hold after 3 steps";

  private static Process start(String... words) throws IOException {
    var options =
        List.of("-XX:TieredStopAtLevel=1", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8");
    return TernProcess.start(options, List.of(words));
  }

  @Test
  @Tag("exhaustive")
  void aViolationIsPrintedWhileTheSearchGoesOn() throws IOException {
    var process = start("explore", ENDLESS);
    try {
      assertTrue(process.inputReader().lines().anyMatch(VIOLATION::equals));
      assertTrue(process.errorReader().lines().anyMatch(it -> it.contains("--until first")));
      assertTrue(process.isAlive());
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @Tag("exhaustive")
  void anInterruptPrintsTheViolationThatTheJsonWouldHaveHad() throws Exception {
    var process = start("check", ENDLESS, "--json");
    try {
      assertEquals("reached 20", process.errorReader().readLine());
      process.toHandle().destroy();

      var rest = process.errorReader().lines().collect(joining("\n"));
      assertTrue(rest.contains(VIOLATION), rest);
      assertEquals(2, process.waitFor());
    } finally {
      process.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore", "check"})
  void untilFirstStopsAndPrintsTheViolationOnce(String command) {
    var outcome = tern(command, ENDLESS, "--until", "first");

    assertEquals(1, outcome.status(), outcome.err());
    assertEquals(1, outcome.out().lines().filter(VIOLATION::equals).count(), outcome.out());
    assertTrue(outcome.out().contains("depth 4, incomplete: 1 violated; not decided: Slow"));
  }

  @Test
  void aLimitAfterAViolationNamesUntilFirst() {
    var out = tern("explore", "cancel", "--max-states", "1000").out();

    assertTrue(out.endsWith("To stop at the first violation, add --until first.\n"), out);
  }

  @Test
  void aViolationOfAModelIsPrintedOnce() {
    var out = tern("explore", "cancel", "--until", "first").out();

    assertEquals(1, out.lines().filter("HandleExportCancelUnknown, in 7 steps"::equals).count());
    assertTrue(out.contains("Stopped by --until first. To explore further:"), out);
  }

  @Test
  void aDepthLimitWithoutAViolationIsNoPassForAClass() {
    var outcome = tern("explore", ENDLESS, "--max-depth", "3", "--json");

    assertEquals(2, outcome.status());
    assertTrue(outcome.out().contains("\"completeDepth\":3,\"stopped\":\"depth\""), outcome.out());
  }

  @Test
  @Tag("exhaustive")
  void assertStatementsOfAClassAreEnabled(@TempDir Path directory) throws Exception {
    var source =
        Files.writeString(
            directory.resolve("Asserts.java"),
            """
            public record Asserts() implements tern.harness.StateMachine<Integer, String> {
              public Integer initial() { return 0; }

              public java.util.List<tern.checker.engine.Step<Integer, String>> steps(Integer state) {
                assert state > 0;
                return java.util.List.of();
              }
            }
            """);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", source.toString()));

    assertEquals(1, start("explore", "Asserts", "--class-path", directory.toString()).waitFor());
  }

  @Test
  void badUsesOfTheOptionsAreRefused() {
    assertEquals(
        "tern: --max-depth must be at least 1, but is 0\n",
        tern("explore", "cancel", "--max-depth", "0").err());
    assertEquals(
        "tern: --until applies only to a class here; for a model, use tern explore\n",
        tern("check", "cancel", "--until", "first").err());
  }
}
