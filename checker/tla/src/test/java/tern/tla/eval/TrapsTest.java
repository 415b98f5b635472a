package tern.tla.eval;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Tests the evaluator on formulas that a careless one gets wrong.
@Tag("exhaustive")
final class TrapsTest {
  /// The unrepaired TLC is wrong on most of these.
  private static final String RARE =
      """
      ---- MODULE Rare ----
      EXTENDS Integers, Sequences, FiniteSets, Bags
      CONSTANTS Root, Nil, M
      VARIABLES n, copy
      Init == n = 1 /\\ copy = [v |-> 0]
      Next == n' = 2 /\\ copy' = [[v |-> n] EXCEPT !.v = @']
      Largest == 2147483647
      Escape == <<n, Root = "C:\\\\data">>
      Triples == {<<kind, id>> \\in {<<"ack", n>>, <<"put", n, 7>>} : id = 1}
      Domain == DOMAIN [x, y \\in {n}, <<a, b>> \\in {<<5, 6>>} |-> a]
      Finite == IsFiniteSet(Seq({n} \\ {1}))
      Interval == (Largest..Largest) \\subseteq {Largest, n}
      Member == BagIn(n, [e \\in {n} |-> 0])
      Count == BagCardinality([e \\in {n, 2} |-> Largest]) > 0
      Outside == [<<n>> EXCEPT ![2] = 0]
      LaterBound == \\E a \\in {n} \\ {1}, b \\in Head(<<>>) : TRUE
      NoSubset == Nil \\in SUBSET {n}
      Domains == {[m \\in M |-> n], [i \\in 1..2 |-> n]}
      ====
      """;

  /// In each state but the last, an action fails although it has a false guard.
  private static final String DISABLED =
      """
      ---- MODULE Disabled ----
      EXTENDS Integers
      VARIABLE n
      Init == n \\in 1..4
      BeforeGuard == n' = 1 \\div ((n - 1) ^ 2) /\\ n > 9
      InDisjunct == (n = 2 \\/ 1 \\div ((n - 2) ^ 2) = 0) /\\ n > 9 /\\ n' = n
      InLet == LET part == 1 \\div ((n - 3) ^ 2) IN part > 9 /\\ part < 20 /\\ n' = n
      Unreached == n > 9 /\\ 1 \\div ((n - 4) ^ 2) = 0 /\\ n' = n
      Stay == LET half == n \\div 2 + 0 * n IN half = 2 /\\ half > 1 /\\ n' = n
      Next == BeforeGuard \\/ InDisjunct \\/ InLet \\/ Unreached \\/ Stay
      ====
      """;

  @TempDir private Path directory;

  private static SpecEvaluator open(Path module) {
    return SpecEvaluator.of(module, /* config= */ null, List.of(), TlcJar.bundled());
  }

  @Test
  void eachTrapHasTheStepsOfTlc() throws URISyntaxException {
    var module = Objects.requireNonNull(TrapsTest.class.getResource("Traps.tla"));
    try (var spec = open(Path.of(module.toURI()))) {
      var comparison = new Comparison(spec, List.of());
      comparison.initialStates();
      var seen = new HashSet<>(spec.service().initialStates());
      var actions = new HashSet<String>();
      for (var open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
        var state = open.remove();
        comparison.value("Types", state);
        comparison.steps(state);
        for (var step : comparison.stepsOfTlc(state)) {
          actions.add(step.action().name());
          if (seen.add(step.state())) {
            open.add(step.state());
          }
        }
      }
      assertEquals(Map.of(), comparison.differences);
      assertEquals(List.of(), comparison.refusals);
      assertEquals(20, actions.size(), actions::toString);
    }
  }

  @Test
  void aDisabledActionFailsWhereItDoesInTlc() throws IOException {
    Files.writeString(directory.resolve("Disabled.cfg"), "INIT Init NEXT Next");
    try (var spec = open(Files.writeString(directory.resolve("Disabled.tla"), DISABLED))) {
      var comparison = new Comparison(spec, List.of());
      spec.service().initialStates().forEach(comparison::steps);
      assertEquals(Map.of(), comparison.differences);
      assertEquals(3, comparison.refusals.size(), comparison.refusals::toString);
    }
  }

  @Test
  void aRareFormulaHasTheValueOfTheRepairedTlcOrIsLeftToIt() throws IOException {
    Files.writeString(
        directory.resolve("Rare.cfg"),
        "INIT Init NEXT Next CONSTANTS Root = \"C:\\\\data\" Nil = Nil M = {m1, m2}");
    var names =
        RARE.lines()
            .skip(7)
            .filter(it -> it.contains(" == "))
            .map(it -> it.split(" ", 2)[0])
            .toList();
    try (var spec = open(Files.writeString(directory.resolve("Rare.tla"), RARE))) {
      var comparison = new Comparison(spec, names);
      var state = spec.service().initialStates().getFirst();
      var answered = new ArrayList<String>();
      for (var name : names) {
        int known = comparison.answers;
        comparison.subject = name;
        comparison.value(name, state);
        if (comparison.answers > known) {
          answered.add(name);
        }
      }
      comparison.subject = "Next";
      comparison.steps(state);
      assertEquals(Map.of(), comparison.differences);
      assertEquals(List.of("Escape", "Domain", "Interval"), answered);
    }
  }
}
