package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.spec.SpecMachine;
import tern.harness.Check;
import tern.harness.Violation;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Tests that a search in which TLC helps Tern's evaluator has the result of one by TLC alone.
@Tag("exhaustive")
final class SpecFallbackTest {
  @TempDir Path directory;

  private SpecEvaluator load(String definitions, String entries) throws IOException {
    var text =
        "---- MODULE Own ----\nEXTENDS Naturals, TLC\nVARIABLES x, y\n" + definitions + "\n====\n";
    var module = Files.writeString(directory.resolve("Own.tla"), text);
    Files.writeString(directory.resolve("Own.cfg"), "INIT Init NEXT Next " + entries);
    return SpecEvaluator.of(module, /* config= */ null, List.of(), TlcJar.bundled());
  }

  /// Returns the counts, the violations and the steps that a search finds.
  private static Set<Object> findings(SpecMachine machine) {
    var result = Check.of(machine).threads(2).run();
    var graph = result.graph();
    var found = new HashSet<Object>(List.of(graph.extent(), graph.actionCounts()));
    result.violations().stream().map(Violation::what).forEach(found::add);
    for (int i = 0; i < graph.size(); i++) {
      var from = graph.state(i);
      graph.forEachStep(i, (event, to) -> found.add(List.of(from, event, graph.state(to))));
    }
    return found;
  }

  private static SpecMachine requireSameFindings(SpecEvaluator spec) {
    var machine = new SpecMachine(spec);
    assertEquals(findings(new SpecMachine(spec, Optional.empty())), findings(machine));
    return machine;
  }

  @Test
  void tlcTakesTheStatesAndThePredicatesThatTheEvaluatorCannot() throws IOException {
    var definitions =
        """
        Init == x = 0 /\\ y = 0
        Right == x' = x + 1 /\\ UNCHANGED y /\\ (x = 2 => RandomElement({TRUE}))
        Up(n) == y' = y + n /\\ UNCHANGED x
        Next == Right \\/ \\E n \\in 1..2 : Up(n)
        Near == x <= 4 /\\ y <= 20
        Gentle == y' - y = 2 => y > 4
        Low == y # 5 \\/ x # 0
        Asserted == Assert(x < 5 \\/ y < 7, "far")
        """;
    var entries = "CONSTRAINT Near ACTION_CONSTRAINT Gentle INVARIANTS Low Asserted";
    try (var spec = load(definitions, entries)) {
      var share = requireSameFindings(spec).numbered().orElseThrow().share();
      assertTrue(share.byTlc() > 0 && !share.isMost(), share.byTlc() + " of " + share.answers());
    }
  }

  @Test
  void aStateFromTlcMayHaveAValueWithoutOrderOrAFieldNamedLikeAModelValue() throws IOException {
    var definitions =
        """
        CONSTANT Server
        Init == x = RandomElement({0}) /\\ y = [server |-> Server]
        Keep == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y
        Mix == x = 1 /\\ y.server = Server /\\ x' = 2 /\\ y' = {<<1, 2>>, TRUE :> 1}
        Next == Keep \\/ Mix
        Named == x < 2 => DOMAIN y = {"server"}
        """;
    try (var spec = load(definitions, "CONSTANT Server = server INVARIANT Named")) {
      var numbered = requireSameFindings(spec).numbered().orElseThrow();
      assertFalse(numbered.ownsInitialStates());
      var worker = numbered.worker();
      assertTrue(worker.falseIn(numbered.initialStates().getFirst()).isEmpty());
      assertTrue(worker.wasOwn());
    }
  }

  @Test
  void anAssertInAConstraintIsAViolationOfTheStep() throws IOException {
    var definitions =
        """
        Init == x = 0 /\\ y = 0
        Next == x' = x + 1 /\\ UNCHANGED y
        Near == Assert(x < 3, "far")
        """;
    try (var spec = load(definitions, "CONSTRAINT Near")) {
      var result = Check.of(new SpecMachine(spec)).run();
      assertEquals(2, result.violations().getFirst().path().length());
    }
  }

  @Test
  void anErrorInAPropertyLeavesOnlyThatPropertyUndecided() throws IOException {
    var definitions =
        """
        Init == x = 0 /\\ y = 0
        Next == x' = (x + 1) % 6 /\\ UNCHANGED y
        Low == x < 5
        Listed == [][<<1, 2>>[x'] > 0]_x
        """;
    load(definitions, "INVARIANT Low PROPERTY Listed").close();
    var output = MainTest.tern(1, "explore TMP/Own.tla", directory).out();
    assertTrue(output.contains("TLC cannot check PROPERTY Listed: Own.tla:7"), output);
    assertTrue(output.contains("1 violated; not decided: Listed\n"), output);
  }

  @Test
  void anEvaluationThatDoesNotEndStopsAtTheTimeLimit() throws IOException {
    var definitions =
        """
        Init == x = 0 /\\ y = 0
        Next == x' = x + 1 /\\ UNCHANGED y
        Slow == x = 3 => \\A a, b, c, d \\in 1..10000 : a + b + c + d + x > 0
        """;
    load(definitions, "INVARIANT Slow").close();
    var outcome = MainTest.tern(2, "explore TMP/Own.tla --time 1s", directory);
    assertTrue(outcome.out().contains("Stopped by --time"), outcome.toString());
  }
}
