package tern.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the counter service in real processes, with the commands that the manual shows.
class CounterServerTest {
  private final List<Process> started = new ArrayList<>();

  private Process start(Path home, String... words) throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                CounterServer.class.getName(),
                home.toString()));
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    // Java would announce these options on standard error.
    builder.environment().keySet().removeIf(it -> it.matches(".*JAVA.*_OPTIONS"));
    started.add(builder.start());
    return started.getLast();
  }

  private String say(Path home, String... words) throws IOException {
    return new String(start(home, words).getInputStream().readAllBytes(), UTF_8).strip();
  }

  @Test
  @Tag("exhaustive")
  void aCounterMigratesAndSurvivesAKill(@TempDir Path home) throws IOException {
    try {
      start(home, "monitor");
      start(home, "rank", "0");
      var importer = start(home, "rank", "1");
      assertEquals("Done[result=1]", say(home, "add", "/a"));
      assertEquals("Done[result=]", say(home, "export", "/a", "0", "1"));
      assertEquals("r1 /a CAME", importer.inputReader(UTF_8).readLine());
      assertEquals("Done[result=2]", say(home, "add", "/a"));
      assertEquals(
          home.resolve("r1.journal") + " is in use by another instance", say(home, "rank", "1"));
      importer.destroyForcibly().onExit().join();
      start(home, "rank", "1");
      assertEquals("Done[result=3]", say(home, "add", "/a"));
    } finally {
      started.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  /// Copies the journals of a released version. Their address files name processes that are gone.
  private static void copyReleased(Path home) throws IOException {
    try (var files = Files.list(Path.of("../cli/src/test/resources/released/cd61b71b/counter"))) {
      for (var file : files.filter(it -> !it.toString().endsWith(".address")).toList()) {
        Files.copy(file, home.resolve(file.getFileName()));
      }
    }
  }

  @Test
  @Timeout(120)
  @Tag("exhaustive")
  void aRankOfAReleasedClusterStopsIfItHasLostItsFiles(@TempDir Path home) throws IOException {
    copyReleased(home);
    Files.delete(home.resolve("r0.journal"));
    Files.delete(home.resolve("r0.journal.lock"));
    try {
      start(home, "monitor");
      var line = say(home, "rank", "0");
      assertTrue(line.matches("r0 has lost its journal.*"), line);
      assertEquals(2, started.getLast().onExit().join().exitValue());
    } finally {
      started.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  @Test
  @Tag("exhaustive")
  void aCounterResumesFromTheJournalsOfAReleasedVersion(@TempDir Path home) throws IOException {
    copyReleased(home);
    try {
      start(home, "monitor");
      start(home, "rank", "0");
      start(home, "rank", "1");
      assertEquals("Done[result=4]", say(home, "add", "/a"));
    } finally {
      started.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  @Test
  void theExampleHasAtMost150Lines() throws IOException {
    assertTrue(
        Files.readAllLines(Path.of("src/main/java/tern/examples/CounterServer.java")).size()
            <= 150);
  }
}
