package tern.checker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

final class CephLogCheckTest {
  private static final Path RECORDED =
      ModelOptions.spec().resolveSibling("checker/lab/src/test/resources/recorded");

  @TempDir private Path directory = Path.of("");

  @Test
  void theAcceptedStepsReplayWithoutTheLogs() {
    for (var name : new String[] {"reef-kill", "reef-load"}) {
      var trace = directory.resolve(name + ".ndjson").toString();
      var checked =
          MainTest.tern(
              "ceph",
              "log",
              RECORDED.resolve(name).toString(),
              "--check",
              "--json",
              "--trace",
              trace);
      assertEquals(name.equals("reef-kill") ? 0 : 1, checked.status(), checked.err());
      int steps = JsonMapper.shared().readTree(checked.out()).path("accepted").asInt();
      var replayed = MainTest.tern("replay", trace);
      assertTrue(
          replayed.out().contains("(reef), " + steps + " steps, all allowed"),
          replayed.out() + replayed.err());
    }
    var explained = MainTest.tern("explain", directory.resolve("reef-kill.ndjson").toString());
    assertTrue(explained.out().startsWith("A trace with its own directory tree"), explained.out());
    var validated = MainTest.tern("validate", directory.resolve("reef-kill.ndjson").toString());
    assertTrue(
        validated.out().contains("all allowed by kernel and spec"),
        validated.out() + validated.err());
  }

  @Test
  void aTreeThatIsCutOffIsOneLineOfError() {
    var told = MainTest.tern("explore", "tiny", "--set", "Shape=[ranks |-> ");
    assertEquals(2, told.status());
    assertEquals(1, told.err().lines().count(), told.err());
  }
}
