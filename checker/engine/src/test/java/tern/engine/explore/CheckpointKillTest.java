package tern.engine.explore;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a checkpoint stays usable when the process is killed or runs out of disk space.
class CheckpointKillTest {
  private static final int KILLED = 128 + 9;

  @TempDir private Path directory = Path.of("");

  private static ProcessBuilder run(String limit, Path file, long waitAt) {
    var builder =
        new ProcessBuilder(
            "bash",
            "-c",
            limit + "exec \"$@\"",
            "bash",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:-UsePerfData",
            "-cp",
            System.getProperty("java.class.path"),
            CheckpointRun.class.getName(),
            file.toString(),
            String.valueOf(waitAt));
    // Java would announce these options on standard error.
    builder.environment().keySet().removeIf(it -> it.matches(".*JAVA.*_OPTIONS"));
    return builder;
  }

  /// Starts a run and kills it once its checkpoint has `bytes` bytes. Returns whether it finished
  /// first. The kill usually hits a running search; if it is late, the search waits for it.
  private static boolean killAt(long bytes, Path file) throws Exception {
    var run = run("", file, bytes + 100_000).inheritIO().start();
    while (run.isAlive() && (!Files.exists(file) || Files.size(file) < bytes)) {
      Thread.sleep(1);
    }
    run.destroyForcibly();
    assertTrue(run.waitFor(60, SECONDS));
    return run.exitValue() != KILLED;
  }

  private static void assertRight(StateGraph<?, ?> graph) {
    assertEquals(CheckpointRun.STATES, graph.size());
    assertEquals(CheckpointRun.TRANSITIONS, graph.transitions());
    assertEquals(4 * 24 + 1, graph.depth());
  }

  @Test
  @Tag("exhaustive")
  void aRunThatIsKilledAgainAndAgainEndsWithTheRightCounts() throws Exception {
    var file = directory.resolve("checkpoint");
    int ends = 0;
    for (long bytes = 1000; bytes < 3_000_000; bytes += 700_000) {
      ends += killAt(bytes, file) ? 1 : 0;
    }
    assertEquals(0, ends);
    var graph = CheckpointRun.explore(file, Duration.ofDays(1));
    assertTrue(graph.resumed() > 1);
    assertRight(graph);
  }

  @Test
  @Tag("exhaustive")
  void aRunWithAFullDiskContinuesAndKeepsTheLastCheckpoint() throws Exception {
    var file = directory.resolve("checkpoint");
    var errors = directory.resolve("errors");
    var run = run("ulimit -f 1000; ", file, Long.MAX_VALUE).redirectError(errors.toFile()).start();
    try (var out = run.inputReader()) {
      assertEquals(
          "0 %d %d".formatted(CheckpointRun.STATES, CheckpointRun.TRANSITIONS), out.readLine());
      assertTrue(run.waitFor(60, SECONDS));
      assertEquals(0, run.exitValue());
    }
    for (var line : Files.readAllLines(errors)) {
      assertTrue(
          line.matches(
              "cannot write .*: File too large; the last saved checkpoint has [\\d,]+ states"),
          line);
    }
    assertTrue(Files.size(errors) > 0);
    assertTrue(Files.size(file) <= 1000 * 1024);
    var graph = CheckpointRun.explore(file, Duration.ofDays(1));
    assertTrue(graph.resumed() > 1 && !graph.stopped().isPresent());
    assertRight(graph);
  }
}
