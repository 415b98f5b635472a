package tern.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.control.Option;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.kernel.Rank;

/// Tests the constructors that predate warnings.
final class OlderConstructorsTest {
  private final MemoryCluster cluster = new MemoryCluster(1, Option.none());

  @Test
  void aBatchHasNoWarnings() {
    var before = cluster.mds(Rank.ROOT);
    var after = before.withAskedToStop(true);
    var end = Option.some("stopped");
    assertEquals(
        new Ready(
            before, after, List.of(), List.of(), List.of(), List.of(), List.of(), end, List.of()),
        new Ready(before, after, List.of(), List.of(), List.of(), List.of(), List.of(), end));
  }

  @Test
  void aHostPrintsWarningsToStandardError() {
    var it = cluster.member("r0");
    var printed = new ByteArrayOutputStream();
    var standard = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      new Host(it, it, cluster.storage.get(), it.link, it, it.requestSource)
          .warnings()
          .accept("full");
    } finally {
      System.setErr(standard);
    }
    assertEquals("full", printed.toString(UTF_8).strip());
  }
}
