package tern.binding.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// Tests that the walks on the evaluator let one process fall behind, however a step names it. It
/// takes these walks alone, since the fuzzer's priorities can starve a step too.
@Tag("exhaustive")
final class SlowProcessTest {
  private static final int SEEDS = 5;
  private static final int STEPS = 20_000;

  /// All four next-state relations have the same state graph.
  private static final String SPEC =
      """
      ---- MODULE Lag ----
      EXTENDS Naturals
      VARIABLES last, committed, has
      Followers == {"a", "b"}
      Behind == {f \\in Followers : has[f] < last}
      Init == last = 0 /\\ committed = 0 /\\ has = [f \\in Followers |-> 0]
      Write == last = committed /\\ last' = last + 1 /\\ UNCHANGED <<committed, has>>
      Commit == committed' = last /\\ UNCHANGED last
      CatchUp(f) == f \\in Behind /\\ has' = [has EXCEPT ![f] = last] /\\ Commit
      Quantified == Write \\/ \\E f \\in Followers : CatchUp(f)
      Listed == Write \\/ CatchUp("a") \\/ CatchUp("b")
      Messages == {[to |-> f, entry |-> last] : f \\in Behind}
      Receive == \\E m \\in Messages : has' = [has EXCEPT ![m.to] = m.entry] /\\ Commit
      Delivered == Write \\/ Receive
      Anyone == has' \\in {[has EXCEPT ![f] = last] : f \\in Behind} /\\ Commit
      Unnamed == Write \\/ Anyone
      CanCatchUp == \\A f \\in Followers : last - has[f] <= 30
      ====
      """;

  @ParameterizedTest
  @ValueSource(strings = {"Quantified", "Listed", "Delivered"})
  void aFollowerMissesThirtyEntries(String next, @TempDir Path directory) throws IOException {
    assertEquals(SEEDS, hits(next, directory));
  }

  /// The control: no step has an argument that a walk could starve.
  @Test
  void noFollowerFallsThatFarBehindIfNoStepNamesIt(@TempDir Path directory) throws IOException {
    assertEquals(0, hits("Unnamed", directory));
  }

  /// Returns the number of random seeds whose walks violate the invariant.
  private static long hits(String next, Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Lag.tla"), SPEC);
    var spec = new TlcSpec(module, "INIT Init INVARIANT CanCatchUp NEXT " + next);
    try (var evaluator = SpecEvaluator.of(spec, TlcJar.bundled())) {
      var machine = new SpecMachine(evaluator);
      return IntStream.rangeClosed(1, SEEDS).filter(seed -> isViolated(machine, seed)).count();
    }
  }

  private static boolean isViolated(SpecMachine machine, int seed) {
    var series = machine.walks(seed, /* length= */ 100, List.of("CanCatchUp"));
    for (int left = STEPS; left > 0; ) {
      var batch = series.take(left, Set.of());
      if (batch.cause().equals("CanCatchUp")) {
        return true;
      }
      left -= batch.steps();
    }
    return false;
  }
}
