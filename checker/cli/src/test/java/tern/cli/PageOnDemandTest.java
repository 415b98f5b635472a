package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.cli.MainTest.Outcome;

/// Tests which commands ask the launcher to build Ceph's page. A stub in place of the launcher
/// records each request, and fails.
@Isolated
final class PageOnDemandTest {
  private static final String LAUNCHER = "tern.launcher";
  private static final String FUZZ = " --events 1000 --random-seed 1 --output TMP/found";

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void installTheStub() throws IOException {
    var requests = Files.createFile(directory.resolve("requests"));
    var stub = "echo \"$1\" >>'%s'; echo 'tern: no Maven'; exit 2".formatted(requests);
    System.setProperty(LAUNCHER, Files.writeString(directory.resolve("stub"), stub).toString());
  }

  @AfterEach
  void removeTheStub() {
    System.clearProperty(LAUNCHER);
  }

  private Outcome tern(int status, String command) {
    return MainTest.tern(status, command, directory);
  }

  private List<String> requests() throws IOException {
    return Files.readAllLines(directory.resolve("requests"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "explore paxos --set skipsFirstPhase=true --format html --output TMP/a.html",
        "fuzz paxos --set skipsFirstPhase=true" + FUZZ,
      })
  void aTraceOfAnotherProtocolNeedsNoBuild(String command) throws IOException {
    tern(1, command);
    assertEquals(List.of(), requests());
    try (var files = Files.walk(directory)) {
      assertTrue(files.anyMatch(it -> it.toString().endsWith(".html")));
    }
  }

  @Test
  void aTraceOfCephAsksForTheBuild() throws IOException {
    assertEquals("tern: no Maven\n", tern(2, "find cancel any died --format html").err());
    assertEquals(List.of("--build-page"), requests());
  }

  @Test
  void theFuzzerReportsAFailedBuildAndDoesNotRepeatIt() throws IOException {
    var err = tern(1, "fuzz cancel" + FUZZ).err();
    assertTrue(err.lines().filter(it -> it.startsWith("Found ")).count() > 1, err);
    assertTrue(err.contains("cannot write the HTML pages: no Maven"), err);
    assertEquals(List.of("--build-page"), requests());
  }
}
