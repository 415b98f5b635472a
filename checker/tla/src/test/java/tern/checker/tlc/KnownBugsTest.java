package tern.checker.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.checker.tlc.wire.KnownBug;
import tern.checker.tlc.wire.KnownBugSite;
import tern.testing.Sharded;

final class KnownBugsTest {
  /// The line of the module on which the definitions begin.
  private static final int FIRST_LINE = 4;

  @TempDir Path directory;

  @Test
  void theBundledTlcNamesItsVersion() {
    assertEquals("2.18 of 20 March 2023", Specs.TLC.version());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  @Sharded(4)
  void theBundledTlcHasEachBugAndWarnsOfIt(KnownBug bug) {
    TlcResult result = TlcRun.run(Specs.TLC, BugProbes.spec(bug, directory), TlcOptions.workers(1));
    assertTrue(BugProbes.isWrong(bug, result.verdict()), () -> bug + ": " + result);
    assertEquals(List.of(bug.issue()), result.warnings().stream().map(TlcWarning::issue).toList());
  }

  @Test
  @Tag("exhaustive")
  void anotherJarIsProbedForTheBug() throws IOException {
    TlcJar copy = TlcJar.at(Files.copy(Specs.TLC.path(), directory.resolve("tla2tools.jar")));
    assertNotEquals(Specs.TLC, copy);
    assertEquals(
        "[Own.tla:9: this TLC can be wrong about a function that is updated with EXCEPT and then used as a sequence (tlaplus issue 1145): use a TLC that has the fix, with --tlc or SameGraph.tlc]",
        BugProbes.warnings(copy, List.of(new KnownBugSite(KnownBug.LAZY_SEQUENCE, "Own", 9)))
            .toString());
  }

  @Test
  void onlyAffectedConstructsInUseAreWarnedOf() throws IOException {
    String definitions =
        """
        Fill(n) == [[i \\in 1..n |-> x[1]] EXCEPT ![1] = 7]
        Rest(s) == Tail(s) \\* affected
        Sum[n \\in 1..2] == IF n = 1 THEN x[1] ELSE Sum[n - 1] + n
        Zeros == [i \\in 1..2 |-> 0]
        LeadsTo(p, q) == p ~> q
        ---- MODULE Inner ----
        CONSTANT more
        RECURSIVE Grow(_, _)
        Grow(s, n) == IF n = 0 THEN s ELSE Grow(s \\o more, n - 1) \\* affected
        ====
        With(m) == INSTANCE Inner WITH more <- m
        Unused == Tail(Fill(2))[1]
        Next ==
          \\/ x' = <<Rest(Fill(2))[1]>>
          \\/ x' = <<Head([Sum EXCEPT ![1] = 3])>> \\* affected
          \\/ x' = x /\\ <<7, 0>> = Fill(2) \\* affected
          \\/ x' = With(Fill(2))!Grow(x, 1)
          \\/ x' = x /\\ Fill(2) \\in Seq(Nat) \\* affected
          \\/ x' = <<Fill(2)[1], Len(Fill(2))>>
          \\/ x' = Tail([[i \\in 1..2 |-> x[1]] EXCEPT ![2] = 1])
          \\/ x' = <<Tail([Zeros EXCEPT ![2] = 1])[1]>>
          \\/ x' = <<Tail([x EXCEPT ![2] = 1])[1]>>
          \\/ x' = SelectSeq(x, LAMBDA n : n > 0) /\\ x' \\in [1..2 -> Nat]
        Spec == x = [i \\in 1..2 |-> 0] /\\ [][Next]_x /\\ \\A i \\in 1..2 : SF_x(Next)
        Live == LeadsTo(x[1] = 0, x[1] = 7)
        """;
    List<String> lines = definitions.lines().toList();
    try (var service =
        SpecService.open(
            Specs.TLC, Specs.own(directory, definitions, "PROPERTY Live \\* not Unused"), 1)) {
      assertEquals(
          IntStream.range(0, lines.size())
              .filter(i -> lines.get(i).endsWith("affected"))
              .mapToObj(i -> FIRST_LINE + i)
              .toList(),
          service.warnings().stream().map(TlcWarning::line).toList());
    }
  }
}
