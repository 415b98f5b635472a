package tern.checker.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that `tern fuzz FILE.tla` lets one process fall behind, however a step names it.
@Tag("exhaustive")
final class SlowProcessTest {
  /// The invariant fails to evaluate once a follower lags, so that no time goes into shrinking.
  private static final String SPEC =
      """
      ---- MODULE Lag ----
      EXTENDS Naturals
      VARIABLES last, committed, has
      Followers == {"a", "b"}
      Init == last = 0 /\\ committed = 0 /\\ has = [f \\in Followers |-> 0]
      Write == last = committed /\\ last' = last + 1 /\\ UNCHANGED <<committed, has>>
      CatchUp(f) == /\\ has[f] < last /\\ has' = [has EXCEPT ![f] = last]
                    /\\ committed' = last /\\ UNCHANGED last
      Quantified == Write \\/ \\E f \\in Followers : CatchUp(f)
      Listed == Write \\/ CatchUp("a") \\/ CatchUp("b")
      Messages == {[to |-> f, entry |-> last] : f \\in {g \\in Followers : has[g] < last}}
      Receive == \\E m \\in Messages :
        has' = [has EXCEPT ![m.to] = m.entry] /\\ committed' = last /\\ UNCHANGED last
      Delivered == Write \\/ Receive
      CanCatchUp == \\A f \\in Followers : last - has[f] <= 30 \\/ <<>>[1]
      Behind == {f \\in Followers : has[f] < last}
      Anyone == has' \\in {[has EXCEPT ![f] = last] : f \\in Behind}
                /\\ committed' = last /\\ UNCHANGED last
      Unnamed == Write \\/ Anyone
      ====
      """;

  @ParameterizedTest
  @CsvSource({"Quantified, 1", "Listed, 2", "Delivered, 3"})
  void aFollowerMissesThirtyEntries(String next, int seed, @TempDir Path directory)
      throws IOException {
    var outcome = MainTest.tern(2, fuzzCommand(next, seed, directory), directory);
    assertTrue(outcome.err().contains("Lag.tla:15"), outcome.toString());
  }

  /// The control has the same state graph, but no step has an argument that a walk could starve.
  @Test
  void noFollowerFallsThatFarBehindIfNoStepNamesIt(@TempDir Path directory) throws IOException {
    var outcome = MainTest.tern(0, fuzzCommand("Unnamed", 1, directory), directory);
    assertTrue(outcome.out().contains("20,000 events"), outcome.toString());
  }

  /// Writes the spec with the given next-state relation, and returns the command that fuzzes it.
  private static String fuzzCommand(String next, int seed, Path directory) throws IOException {
    Files.writeString(directory.resolve("Lag.tla"), SPEC);
    Files.writeString(directory.resolve("Lag.cfg"), "INIT Init INVARIANT CanCatchUp NEXT " + next);
    return "fuzz TMP/Lag.tla --threads 1 --events 20000 --steps 100 --random-seed " + seed;
  }
}
