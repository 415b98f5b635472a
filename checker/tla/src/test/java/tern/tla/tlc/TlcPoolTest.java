package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated // changes the options of all child JVMs
final class TlcPoolTest {
  private static final String OPTIONS = "tern.tlc.options";
  private static final String RING =
      """
      ---- MODULE Ring ----
      EXTENDS Naturals
      VARIABLE x
      Next == x' = (x + 1) % 2000
      Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)
      Returns == []<>(x = 0)
      ====
      """;

  /// With finalizers, a reused JVM corrupts TLC's files only occasionally, so this test pins the
  /// option itself.
  @Test
  void tlcRunsWithoutFinalizers() {
    assertTrue(new JvmOptions(1, 512, true).arguments().contains("--finalization=disabled"));
    assertTrue(new JvmOptions(2, 0, false).arguments().contains("--finalization=disabled"));
  }

  @Test
  @Tag("exhaustive")
  void tlcRunsUnderAFlightRecording(@TempDir Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Ring.tla"), RING);
    var spec = new TlcSpec(module, "SPECIFICATION Spec\n");
    var before = System.getProperty(OPTIONS, "");
    System.setProperty(OPTIONS, before + " -XX:StartFlightRecording");
    try {
      var result = TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1));
      assertTrue(result.verdict() instanceof Verdict.Holds, result.toString());
    } finally {
      System.setProperty(OPTIONS, before);
    }
  }

  /// A small heap forces full collections between the runs.
  @Test
  @Tag("exhaustive")
  void aJvmChecksLivenessRepeatedlyAcrossFullCollections(@TempDir Path directory)
      throws IOException {
    var module = Files.writeString(directory.resolve("Ring.tla"), RING);
    var spec = new TlcSpec(module, "SPECIFICATION Spec\nPROPERTY Returns\n");
    var before = System.getProperty(OPTIONS, "");
    System.setProperty(OPTIONS, before + " -Xms48m -Xmx48m");
    try (var pool = new TlcPool(Specs.TLC, 0)) {
      for (int i = 0; i < 30; i++) {
        try (var run = pool.startSized(spec, 2_000, null)) {
          assertEquals(new Verdict.Holds(), run.await().verdict(), "run " + i);
        }
      }
    } finally {
      System.setProperty(OPTIONS, before);
    }
  }

  @ParameterizedTest
  @Tag("exhaustive")
  @CsvSource({"0, 1", "1, 2"})
  void idleJvmsBeyondTheSpareOnesAreClosedBeforeAnotherStarts(
      int spare, int alive, @TempDir Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Ring.tla"), RING);
    var spec = new TlcSpec(module, "SPECIFICATION Spec\n");
    var others = ProcessHandle.current().children().toList();
    try (var pool = new TlcPool(Specs.TLC, 0).keeping(spare)) {
      for (long states : new long[] {2_000, 100_000}) { // each needs another heap
        try (var run = pool.startSized(spec, states, null)) {
          assertEquals(new Verdict.Holds(), run.await().verdict());
        }
      }
      assertEquals(
          alive, ProcessHandle.current().children().filter(it -> !others.contains(it)).count());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 512", "64000, 512", "64001, 1024", "512000, 4096", "512001, 0"})
  void theHeapGrowsWithTheModel(long states, int megabytes) {
    assertEquals(megabytes, JvmOptions.heapFor(states));
  }
}
