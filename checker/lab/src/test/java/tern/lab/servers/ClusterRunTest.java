package tern.lab.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cluster.Shape;
import tern.runtime.ExitCause;
import tern.runtime.daemon.Setup;
import tern.support.UserError;

class ClusterRunTest {
  private static final RunSettings PLAN =
      new RunSettings(
          new Setup(
              Shape.plain(
                  1,
                  TreeMap.of(Dir.ROOT, Dir.NONE, new Dir("/1.txt"), Dir.ROOT),
                  TreeMap.of(Dir.ROOT, Rank.ROOT),
                  TreeMap.empty(),
                  TreeSet.empty()),
              TreeSet.empty(),
              TreeSet.empty(),
              false,
              0,
              0,
              Option.none()),
          3,
          0,
          0,
          0,
          0,
          0,
          0,
          0);

  @Test
  void theFilesOfARunAvoidTheNamesOfDirectories(@TempDir Path home) throws IOException {
    try (var fleet = new ProcessGroup(PLAN.setup(), home, _ -> Jvm.of(true))) {
      var load = new Load(PLAN, home, fleet.caller());
      load.readBack();
      assertEquals(3, load.size());
      assertEquals(List.of(), load.wrong());
      assertTrue(Files.isDirectory(Setup.files(home).resolve("1.txt")));
    }
  }

  @Test
  void theErrorOfAJvmThatCannotStartReachesTheUser(@TempDir Path home) {
    var jvm = Jvm.of(true).with("-Xms3g");
    var error =
        assertThrows(UserError.class, () -> ClusterRun.run(PLAN, home, jvm, _ -> {}, _ -> {}));
    assertTrue(
        String.valueOf(error.getMessage()).matches("\\w+ exited with code 1: .*heap size.*"),
        error::getMessage);
  }

  @Test
  void aWarningIsNotTakenForTheReasonOfAnExit() {
    var warning = "warning: r0 has no connection to r1: Connection refused\n";
    for (var cause : ExitCause.values()) {
      assertEquals("r0 stops", ProcessGroup.whyEnded("r0", cause.code, warning + "r0 stops\n"));
    }
    assertEquals(
        "r0 exited with code 137 and no error message", ProcessGroup.whyEnded("r0", 137, warning));
    assertEquals(
        "r0 exited with code 1: Exception: outer; Caused by: inner",
        ProcessGroup.whyEnded(
            "r0", 1, warning + "Exception: outer\n\tat a\nCaused by: inner\n\tat b\n"));
  }
}
