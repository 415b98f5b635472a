package tern.binding.spec;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.SpecState;
import tern.engine.system.SelfWalking.Batch;
import tern.engine.system.SelfWalking.Series;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

@Tag("exhaustive")
final class SpecWalksTest {
  private static final String SPEC =
      """
      ---- MODULE Walked ----
      EXTENDS Naturals
      CONSTANT Owner
      VARIABLES n, rows
      Rows(id) == {[id |-> id, key |-> <<k, "key", Owner>>] : k \\in 1..100}
      Init == n = 0 /\\ rows = Rows(0)
      Set(id) == n' = id /\\ rows' = {[row EXCEPT !.id = id] : row \\in rows}
      Scatter == \\E digit \\in 0..999 : Set((1000 * n + digit) % 1000003)
      Intact == rows = Rows(n)
      Up(k) == n < 30 /\\ n' = n + k /\\ UNCHANGED rows
      Down(k) == n = 30 /\\ n' = k /\\ UNCHANGED rows
      Unchecked == \\A k \\in 1..60 : n' >= 0 \\/ n' < 99
      Move == (\\E k \\in {1, 2 + (n % 2)} : Up(k) \\/ Down(k)) /\\ Unchecked
      ====
      """;

  @TempDir private Path directory = Path.of("");

  private SpecEvaluator open(String entries) throws IOException {
    var module = Files.writeString(directory.resolve("Walked.tla"), SPEC);
    var config = "CONSTANT Owner = Owner INIT Init " + entries;
    return SpecEvaluator.of(new TlcSpec(module, config), TlcJar.bundled());
  }

  /// Takes steps, none of which may be suspect, and returns the last batch.
  private static Batch<SpecState> take(Series<SpecState> series, int steps) {
    var batch = series.take(steps, Set.of());
    assertEquals(List.of(), batch.suspect());
    return batch.steps() < steps ? take(series, steps - batch.steps()) : batch;
  }

  /// Each step adds a hundred values, so the walks move to a new pool more than once.
  @Test
  void walksKeepTheirStatesInANewPool() throws IOException {
    try (var spec = open("NEXT Scatter INVARIANT Intact")) {
      var machine = new SpecMachine(spec);
      var series = machine.walks(/* seed= */ 1, /* length= */ 20, List.of("Intact"));
      var _ = take(series, 1_000);
      var longest = series.longest();
      var _ = take(series, 24_000);
      assertEquals(21, longest.size());
      assertEquals(longest, series.longest());
      assertTrue(machine.walkedStates().size() >= WalkedStates.SIZE);
    }
  }

  /// The steps get their names inside a quantifier over a set that depends on the state. A walk
  /// that refuses one must not try the 2^60 ways to satisfy the last conjunct.
  @Test
  void walksTakeEachActionAndSampleAllOfASmallGraph() throws IOException {
    try (var spec = open("NEXT Move")) {
      var machine = new SpecMachine(spec);
      var batch = take(machine.walks(/* seed= */ 1, /* length= */ 100, List.of()), 2_000);
      assertEquals(Set.of("Up", "Down"), Set.copyOf(batch.actions()));
      var numbers = machine.walkedStates().stream().map(it -> machine.value("n", it));
      assertEquals(32, numbers.collect(toSet()).size()); // 0..30, and 32
    }
  }
}
