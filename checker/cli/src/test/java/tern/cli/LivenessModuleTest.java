package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.TraceRun;
import tern.ceph.codec.SmallModel;

/// Checks that TLC reproduces the counterexample in a module written by `tern liveness --format
/// tla`, when run as the module's header describes.
final class LivenessModuleTest {
  @TempDir private Path directory = Path.of("");

  private String tlc(String... model) throws Exception {
    var file = directory.resolve("Found.tla");
    var command = new ArrayList<>(List.of("liveness"));
    command.addAll(List.of(model));
    command.addAll(List.of("--format", "tla", "--output", file.toString()));
    var outcome = MainTest.tern(command.toArray(new String[0]));
    assertEquals(1, outcome.status(), outcome.err());
    return TraceRun.tlc(file, SmallModel.SPEC);
  }

  @Test
  @Tag("exhaustive")
  void tlcConfirmsAStutteringCounterexample() throws Exception {
    String report = tlc("client", "--without", "channels");
    assertTrue(report.contains("Temporal properties were violated"), report);
    assertTrue(report.contains("State 3: Stuttering"), report);
  }

  @Test
  @Tag("exhaustive")
  void tlcConfirmsACounterexampleThatNeverReachesRest() throws Exception {
    String report = tlc("crossing-for-ever");
    assertTrue(report.contains("Temporal properties were violated"), report);
  }
}
