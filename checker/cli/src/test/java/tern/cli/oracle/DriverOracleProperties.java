package tern.cli.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.Tuple.Tuple1;
import tern.checker.value.Value;
import tern.cli.oracle.Machine.Edge;
import tern.cli.oracle.Machine.Outcome;
import tern.spec.Spec;
import tern.tla.trace.Fields;

/// Tests `Spec.cover` on random machines, each printed as TLA+ in a random style.
@Tag("larger-when-exhaustive")
class DriverOracleProperties {
  private static final String DEFINITIONS =
      """
      Two == 2
      AnyInit == at \\in 0..1 /\\ box = <<>>
      """;

  /// Seeds with a rare style. In all but the last, a member of a group calls another action, and is
  /// guarded, replaced or wrapped. In the last, one step's choices equal another step's arguments.
  private static final List<Long> RARE_SEEDS =
      List.of(1253L, 2420L, 5184L, 10_366L, 12_864L, 20_092L);

  @Data
  Iterable<Tuple1<Long>> seeds() {
    var seeds = new ArrayList<Tuple1<Long>>();
    Seeds.of(3, 15).forEach(seeds::add);
    if (Seeds.EXHAUSTIVE) {
      RARE_SEEDS.forEach(it -> seeds.add(Tuple.of(it)));
    }
    return seeds;
  }

  @Property
  @Tag("exhaustive")
  @FromData("seeds")
  void coverTakesExactlyTheEdgesOfTheMachineAndFailsIfAnyIsWrong(@ForAll long seed)
      throws IOException {
    var machine = Machine.of(seed);
    try (var files = new MachineSpec(machine, new SplittableRandom(~seed), DEFINITIONS)) {
      var spec = Spec.of(files.configure("INIT Init NEXT Next").module());
      try (var _ = spec.series()) { // keeps TLC running
        requireCoverOfAllEdges(spec, machine, files);
        for (var edge : machine.reachable()) {
          for (var wrong : mistakes(machine, edge)) {
            requireFailure(
                spec, machine.with(edge, wrong), edge + " gives " + wrong + "\n" + files);
          }
        }
        requireNamesOfActions(spec, machine, files);
        requireWarningsOfWeakDrivers(spec, machine, files);
      }
    }
  }

  @Property
  @FromData("seeds")
  @Tag("exhaustive")
  void aCoverThatMissesAnInitialStateIsIncomplete(@ForAll long seed) throws IOException {
    var machine = Machine.of(seed);
    try (var files = new MachineSpec(machine, new SplittableRandom(~seed), DEFINITIONS)) {
      var spec = Spec.of(files.configure("INIT AnyInit NEXT Next").module());
      var coverage = spec.cover(() -> new MachineDriver(machine), 1);
      assertTrue(coverage.toString().contains("never began"), files::toString);
      assertThrows(AssertionError.class, coverage::requireComplete);
    }
  }

  /// Requires a warning or an error for drivers that check less than they seem to.
  private static void requireWarningsOfWeakDrivers(Spec spec, Machine machine, MachineSpec files) {
    class Forgetful extends MachineDriver {
      Forgetful() {
        super(machine);
      }

      @Override
      Map<String, ?> observe() {
        return at == 0 ? super.observe() : Map.of("Two", 2);
      }
    }
    class Constant extends Forgetful {
      @Override
      Map<String, ?> observe() {
        return Map.of("Two", 2);
      }
    }
    var edges = machine.reachable();
    assertEquals(
        edges.stream().anyMatch(it -> machine.outcome(it).to() != 0),
        failure(() -> spec.cover(Forgetful::new, 1)).contains("after it has returned"),
        files::toString);
    assertEquals(
        edges.stream().noneMatch(it -> it.action().hasResult),
        failure(() -> spec.cover(Constant::new, 1)).contains("nothing was compared"),
        files::toString);
    if (edges.stream().anyMatch(it -> it.action() == Machine.Action.Offer)) {
      var failure =
          assertThrows(
              Throwable.class,
              () -> spec.cover(() -> new PartialDriver(machine), 1).requireComplete(),
              files::toString);
      assertTrue(
          failure.toString().matches("(?s).*(no method for|in the same way).*"),
          failure + "\n" + files);
    }
  }

  /// Returns the message with which a test fails, or an empty text if it passes.
  private static String failure(Runnable test) {
    try {
      test.run();
      return "";
    } catch (AssertionError e) {
      return e.toString();
    }
  }

  private static void requireCoverOfAllEdges(Spec spec, Machine machine, MachineSpec files) {
    var coverage = spec.cover(() -> new MachineDriver(machine), 1);
    var edges = machine.reachable();
    assertEquals(edges.size(), coverage.edges(), files::toString);
    assertEquals(edges.size(), coverage.outcomes(), files::toString);
    assertTrue(coverage.isComplete(), files::toString);
    assertFalse(coverage.toString().contains("they differ in"), files::toString);
    for (var action : Machine.Action.values()) {
      boolean isDefined = machine.actions().contains(action) || action == files.forgotten();
      boolean isEnabled = edges.stream().anyMatch(it -> it.action() == action);
      boolean isWarnedOf = coverage.toString().matches("(?is).*\\." + action + " never ran.*");
      assertEquals(
          isDefined && !isEnabled, isWarnedOf, () -> action + " in " + coverage + "\n" + files);
    }
    if (edges.stream().map(Edge::action).distinct().count() == machine.actions().size()
        && machine.actions().stream().allMatch(files::namesItsSteps)) {
      assertEquals(List.of(), coverage.neverRan(), files::toString);
    }
  }

  /// Returns an outcome with a wrong state, one with a wrong result if the action has one, and that
  /// of the other input, as if two messages had been swapped.
  private static List<Outcome> mistakes(Machine machine, Edge edge) {
    var right = machine.outcome(edge);
    var mistakes = new ArrayList<Outcome>();
    mistakes.add(new Outcome(right.result(), (right.to() + 1) % machine.states().size()));
    if (edge.action().hasResult) {
      mistakes.add(new Outcome(3 - right.result(), right.to()));
    }
    var swapped = new Edge(edge.from(), edge.action(), 3 - edge.input());
    if (machine.edges().containsKey(swapped) && !machine.outcome(swapped).equals(right)) {
      mistakes.add(machine.outcome(swapped));
    }
    return mistakes;
  }

  /// Requires that `cover` fails, and that the `Replay` line of its message fails too.
  private static void requireFailure(Spec spec, Machine wrong, String context) {
    var failure =
        assertThrows(
            AssertionError.class, () -> spec.cover(() -> new MachineDriver(wrong), 1), context);
    var steps =
        String.valueOf(failure.getMessage()).replaceFirst("(?s).*behaviour\\(\"(.*)\"\\).*", "$1");
    assertThrows(
        AssertionError.class,
        () -> spec.behaviour(steps).replayOn(new MachineDriver(wrong)),
        context);
  }

  /// Requires that each edge can be replayed by its name, arguments and choice, and is shown so.
  private static void requireNamesOfActions(Spec spec, Machine machine, MachineSpec files) {
    var routes = new HashMap<>(Map.of(0, ""));
    for (var edge : machine.reachable()) {
      var step = files.style(edge.action()).step(machine, edge);
      var route = routes.get(edge.from()) + ", " + step;
      routes.putIfAbsent(machine.outcome(edge).to(), route);
      var behaviour = spec.behaviour(route);
      var last = behaviour.steps().getLast();
      assertEquals(Value.of(machine.outcome(edge).to()), Fields.field(last.state(), "at"));
      if (files.namesItsSteps(edge.action())) {
        assertTrue(
            spellings(machine, edge, step).anyMatch(it -> (", " + behaviour).endsWith(", " + it)),
            () -> behaviour + " does not end with " + step + "\n" + files);
      }
    }
  }

  /// Returns the texts that a step may have. An action that delegates to another one also shows
  /// that action's choices, and one style of [ActionText] binds the next state twice.
  private static Stream<String> spellings(Machine machine, Edge edge, String step) {
    boolean delegates =
        machine.delegations().stream()
            .anyMatch(it -> it.action() == edge.action() && it.states().contains(edge.from()));
    var start = step.endsWith(")") ? step.substring(0, step.length() - 1) + ", " : step + "(";
    int to = machine.outcome(edge).to();
    return delegates ? Stream.of(step, start + to + ", " + to + ")") : Stream.of(step);
  }
}
