package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.support.TextFiles;

class RunCommandTest {
  private static final int ATTEMPTS = 4;

  /// Runs a command, asserts its exit code, and returns its output.
  static String tern(int status, String words) {
    var outcome = run(words);
    assertEquals(status, outcome.status(), outcome::toString);
    return outcome.out() + outcome.err();
  }

  /// Runs a command, and repeats it if the machine was so busy that the monitor gave up a running
  /// rank, or that the run had no verdict. A run that fails a check is never repeated.
  private static MainTest.Outcome run(String words) {
    for (int attempt = 1; ; attempt++) {
      var outcome = MainTest.tern(TranscriptTest.split(words).toArray(String[]::new));
      boolean overloaded =
          outcome.toString().contains("machine is too slow")
              || (outcome.toString().contains("has given it up") && !words.contains("--pause"));
      if (!overloaded || outcome.status() == 1 || attempt == ATTEMPTS) {
        return outcome;
      }
    }
  }

  private static void says(String text, String... parts) {
    for (var part : parts) {
      assertTrue(text.contains(part), part + " is not in " + text);
    }
  }

  @Test
  @Tag("exhaustive")
  void aClusterSurvivesEachKindOfFailure() {
    says(
        tern(
            0,
            "run --files 50 --clients 0 --handovers 2 --kill 4 --pause 1 --stop 1 --kill-monitor 1 --mkdir 2"),
        "kill 4:",
        "has given it up",
        "stop and start",
        "kill of the monitor",
        "mkdir /",
        "130 files read back; none wrong",
        "All checks passed.");
  }

  @Test
  @Tag("exhaustive")
  void aRunIsATraceOfItsModel(@TempDir Path home) {
    var trace = home.resolve("run.ndjson");
    says(
        tern(0, "run client-back --files 20 --handovers 2 --kill 1 --json --trace '" + trace + "'"),
        "{\"well\":true,");
    says(TextFiles.read(trace), "ClientHandleCaps", "Halt", "ClientReconnect");
    says(tern(0, "replay '" + trace + "'"), "all allowed by the kernel");
  }

  @Test
  @Tag("exhaustive")
  void onlyTheFileCheckDetectsWritesInAFrozenDirectory() {
    // The fault acts only if a write arrives during a freeze, so longer runs follow until one does.
    var command = "run --ranks 2 --clients 0 --files 50 --kill 0 --slow-disk 5 --fault thawed";
    var outcome =
        Stream.of(10, 40, 160, 640)
            .map(handovers -> run(command + " --handovers " + handovers))
            .filter(it -> it.status() != 0)
            .findFirst()
            .orElseThrow();
    assertEquals(1, outcome.status(), outcome::toString);
    says(outcome.out(), "WRONG", "all allowed by the kernel", "invariants  all hold");
  }

  @Test
  @Tag("exhaustive")
  void aRunThatDidNothingIsInconclusive() {
    says(
        tern(2, "run --ranks 2 --clients 0 --files 1 --handovers 0 --kill 0 --json"),
        "{\"well\":false,",
        "\"inconclusive\":\"the run tested nothing");
  }

  @Test
  @Tag("exhaustive")
  void aRunWhoseFaultCouldNotActIsInconclusive() {
    says(
        tern(2, "run --ranks 2 --clients 0 --files 1 --handovers 0 --kill 1 --fault lossy"),
        "The run is INCONCLUSIVE.",
        "the fault lossy needs a migration; raise --handovers");
  }

  @Test
  @Tag("exhaustive")
  void aLeadCrashesTheProcessUnlessItIsRepaired() {
    says(
        tern(0, "run --lead stopped-with-import"),
        "the process dies in step 6: r1 aborts on assertion ShutdownPassMigration",
        "1 of 1, as expected");
    says(
        tern(0, "run --lead stopped-with-import --protocol sound"),
        "step 6, ShutdownPass(r1), is not enabled",
        "0 of 1");
  }

  @Test
  @Tag("exhaustive")
  void aFindingWithAKillAndAClientIsReproduced() {
    says(tern(0, "run --lead refused-cap"), "BootStart", "1 of 1");
  }

  @Test
  @Tag("exhaustive")
  void theEvictionOfALiveClientIsReproduced() {
    says(tern(0, "run --lead denied-flush"), "KillSession", "1 of 1");
  }

  @Test
  void badInputIsOneLine(@TempDir Path home) throws IOException {
    Files.writeString(home.resolve("mine"), "x");
    for (var words :
        List.of(
            "--ranks 1",
            "--kill -1",
            "--lead nothing",
            "--lead all --kill 1",
            "cancel --ranks 3",
            "--trace x",
            "--fault x",
            "--directory '" + home + "'")) {
      assertEquals(1, tern(2, "run " + words).lines().count(), words);
    }
  }
}
