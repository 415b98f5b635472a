package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.tla.tlc.TlcJar;

/// Replays a spec from which the protocol differs only at the end of long behaviours.
@Tag("exhaustive")
final class DeepReplayTest {
  /// The number of times that an event was asked for its action, which a shrinker does at each
  /// step.
  private static final AtomicLong ACTIONS = new AtomicLong();

  private static Path module;

  record Log(int n, int tag) {}

  record Add(int v) {}

  /// Has `width` steps from each state, but none after `depth` steps.
  record Deep(int width, int depth) implements StateMachine<Log, Add> {
    @Override
    public Log initial() {
      return new Log(0, 0);
    }

    @Override
    public List<Step<Log, Add>> steps(Log now) {
      return IntStream.range(0, now.n < depth ? width : 0)
          .mapToObj(v -> new Step<>(new Add(v), new Log(now.n + 1, (now.tag * 3 + v) % 1_000_003)))
          .toList();
    }

    @Override
    public String action(Add event) {
      ACTIONS.incrementAndGet();
      return "Add";
    }
  }

  @BeforeAll
  static void write(@TempDir Path directory) throws IOException {
    module =
        Files.writeString(
            directory.resolve("Deep.tla"),
            """
            ---- MODULE Deep ----
            EXTENDS Naturals
            CONSTANT width
            VARIABLES n, tag
            Add(v) == n' = n + 1 /\\ tag' = (tag * 3 + v) % 1000003
            Spec == n = 0 /\\ tag = 0 /\\ [][\\E v \\in 0..width - 1 : Add(v)]_<<n, tag>>
            ====
            """);
  }

  private static boolean findsDifference(int depth, int states) {
    var comparison = new SpecComparison<>(new Deep(3, depth), module, ComparisonOptions.DEFAULT);
    return KeptTlc.use(
        comparison,
        TlcJar.bundled(),
        tlc -> {
          var graph = new ComparedGraph<>(comparison, tlc.spec, /* sample= */ 0);
          return new ReplayWalks<>(graph, states, /* seed= */ 1).findFailure(graph.starts());
        });
  }

  @Test
  void moreStatesReachDeeperDifferences() {
    assertTrue(findsDifference(128, 1_000));
    assertTrue(findsDifference(400, 5_000));
  }

  @Test
  void aLongRouteThatCannotBeShortenedIsNotRetakenForEachCut() {
    var comparison = SameGraph.of(new Deep(1, 899), module);
    long before = ACTIONS.get();
    var error = assertThrows(AssertionError.class, () -> comparison.replay(1_000, 1));
    assertEquals(
        "Step 900, Add(0), is allowed only by the spec",
        String.valueOf(error.getMessage()).lines().findFirst().orElseThrow());
    long actions = ACTIONS.get() - before;
    assertTrue(actions < 1_000_000, () -> actions + " calls");
  }
}
