package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.format.ExplainedTrace;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.json.JsonMapper;

final class CephLogCheckTest {
  private static final Path RECORDED =
      Installation.spec().resolveSibling("checker/lab/src/test/resources/recorded");

  @TempDir private Path directory = Path.of("");

  @Test
  @Tag("exhaustive")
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
  void aViolationInATraceWithItsOwnTreeIsNotClaimedOfCeph() {
    var head =
        new TraceHeader("handover", "reef", List.of(), new TreeMap<>(Map.of("Shape", "[]")), null);
    var ending = new TraceConclusion(true, "", List.of(), List.of("SessionsAccountedInv"));
    assertTrue(
        ExplainedTrace.cautioned(head, ending).lines().getFirst().contains("compares no sessions"));
    assertEquals(ending, ExplainedTrace.cautioned(TraceHeader.of("reef"), ending));
  }

  @Test
  void aTreeThatIsCutOffIsOneLineOfError() {
    var told = MainTest.tern("explore", "tiny", "--set", "Shape=[ranks |-> ");
    assertEquals(2, told.status());
    assertEquals(1, told.err().lines().count(), told.err());
  }

  @Test
  @Tag("exhaustive")
  void aLogThatCannotBeReadToItsEndIsNotDecided() throws IOException {
    for (var name : List.of("mds.a.log.xz", "mds.b.log.xz", "mds.c.log.xz")) {
      var bytes = Files.readAllBytes(RECORDED.resolve("nautilus-stop").resolve(name));
      int lost = name.startsWith("mds.b") ? 4 : 0;
      Files.write(directory.resolve(name), Arrays.copyOf(bytes, bytes.length - lost));
    }
    var checked = MainTest.tern(2, "ceph log TMP --check", directory);
    assertTrue(checked.out().startsWith("not decided: "), checked.out());
    assertTrue(checked.err().contains("mds.b.log.xz is cut off or damaged"), checked.err());
    var listed = MainTest.tern(2, "ceph log TMP", directory);
    assertTrue(listed.out().contains(" moved"), listed.out());
  }
}
