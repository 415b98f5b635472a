package tern.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.lab.relay.Relay;
import tern.support.UserError;

/// Checks that a slow cluster is not taken for one that hangs. Uses a made-up `/proc`.
final class PollerTest {
  @TempDir private Path proc = Path.of("");
  private int polls;

  /// Returns a poller for one process with two threads and one socket.
  private Poller poller(char secondThread, int unreadBytes) throws IOException {
    var states = List.of('S', secondThread);
    for (int i = 0; i < states.size(); i++) {
      var thread = Files.createDirectories(proc.resolve("7/task/" + i));
      Files.writeString(thread.resolve("stat"), "7 (odd) S name) " + states.get(i) + " 1 7");
    }
    Files.writeString(
        Files.createDirectories(proc.resolve("net")).resolve("tcp"),
        "heading\n 0: 0100007F:1A90 0100007F:9C40 01 00000000:%08X 00:00000000 00000000 0 0 4711 1\n"
            .formatted(unreadBytes));
    var relay = new Relay(_ -> {}, _ -> {});
    return new Poller(
        () -> new IdleProbe(new ProcFiles(proc), relay, () -> List.of(7L)), () -> polls++);
  }

  @Test
  void anIdleClusterEndsTheWait() throws IOException {
    var poller = poller('S', 0);
    assertFalse(poller.within(3, () -> false));
    assertEquals(30, polls);
    assertEquals(
        "waited in vain for the ack",
        assertThrows(PlanBlockedException.class, () -> poller.until("the ack", () -> false))
            .getMessage());
  }

  @Test
  void aThreadThatWaitsForAProcessorOrADiskOrIsStoppedProlongsTheWait() throws IOException {
    for (char state : List.of('R', 'D', 'T')) {
      polls = 0;
      assertTrue(poller(state, 0).within(1, () -> polls == 100));
    }
  }

  @Test
  void unreadInputProlongsTheWait() throws IOException {
    assertTrue(poller('S', 64).within(1, () -> polls == 100));
  }

  @Test
  void aClusterThatIsNeverIdleGetsNoVerdict() {
    var poller = new Poller(() -> () -> false, () -> {});
    var error = assertThrows(UserError.class, () -> poller.within(1, () -> false));
    assertTrue(String.valueOf(error.getMessage()).contains("there is no verdict"));
  }
}
