package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.Assumes;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.tla.tlc.TlcException;

/// Tests the steps that a comparison leaves out because of a bound or a mapping, and those that it
/// must not leave out.
final class BoundsAndMappingsTest {
  private static final String MODULE =
      """
      ---- MODULE Climb ----
      EXTENDS Naturals
      VARIABLE x
      Up(n) == x' = x + n
      Next == \\E n \\in 0..2 : Up(n)
      Spec == x \\in {0, 9} /\\ [][Next]_x
      Low == x <= 3
      Slow == x' <= x + 1
      Broken == x = 2 => x + TRUE = 3
      Steady == x' = x + 1
      ====
      """;
  private static final String LOW = "CONSTRAINT Low";

  @TempDir private Path directory;

  record State(int x) {}

  record Up(int n) {}

  /// Starts at 0 or 9, and climbs from each height by the given strides.
  record Climb(
      IntFunction<List<Integer>> strides, List<Predicate<State>> bounds, List<Fairness<?>> fairness)
      implements StateMachine<State, Up>, Assumes<State> {
    Climb(IntFunction<List<Integer>> strides) {
      this(strides, List.of(), List.of());
    }

    @Override
    public State initial() {
      return new State(0);
    }

    @Override
    public List<State> initialStates() {
      return List.of(new State(0), new State(9));
    }

    @Override
    public List<Step<State, Up>> steps(State now) {
      return strides.apply(now.x).stream()
          .map(n -> new Step<>(new Up(n), new State(now.x + n)))
          .toList();
    }

    @Override
    public List<Property<State>> properties() {
      return List.of(Property.leadsTo("Low", state -> true, state -> state.x == 2));
    }
  }

  private SameGraph<State, Up> comparison(Climb climb, String entries) throws IOException {
    Files.writeString(directory.resolve("Climb.cfg"), "SPECIFICATION Spec\n" + entries);
    return SameGraph.of(climb, Files.writeString(directory.resolve("Climb.tla"), MODULE));
  }

  private static void assertFails(SameGraph<?, ?> comparison, String story) {
    var message = Failures.text(assertThrows(AssertionError.class, comparison::require));
    assertTrue(message.contains(story), message);
  }

  @Test
  @Tag("exhaustive")
  void constraintsBoundAClassThatHasNoBound() throws IOException {
    var climb = new Climb(x -> x <= 3 ? List.of(0, 1, 2) : fail("expanded beyond the constraint"));
    var certificate = comparison(climb, LOW + "\nACTION_CONSTRAINT Slow").require();
    assertEquals(List.of(4L, 7L), List.of(certificate.states(), certificate.transitions()));
    assertEquals(Map.of("Up", 7L), certificate.kernelActions());
    assertEquals(
        List.of(
            "Climb.cfg:2: CONSTRAINT Low bounds both sides: steps beyond it were not compared",
            "Climb.cfg:3: ACTION_CONSTRAINT Slow bounds both sides: steps beyond it were not compared"),
        certificate.scope().notes());
  }

  @Test
  @Tag("exhaustive")
  void aClassMayHaveTheBoundInItsStepsOrDeclareIt() throws IOException {
    var inSteps = new Climb(x -> List.of(0, 1, 2).subList(0, Math.clamp(4 - x, 0, 3)));
    var declared =
        new Climb(x -> List.of(0, 1, 2), List.of(it -> it.x <= 3), List.of(Fairness.strong("Up")));
    var certificate = comparison(declared, LOW).require();
    assertEquals(comparison(inSteps, LOW).require(), certificate);
    assertEquals(
        List.of(
            "the class's steps beyond its own bound were not compared",
            "the class's liveness properties assume its declared fairness, but the spec has no fairness"),
        certificate.scope().notes().subList(1, 3));
  }

  @Test
  @Tag("exhaustive")
  void aConstraintExcusesNoStepThatTheSpecLacks() throws IOException {
    // The first extra step ends within the constraint, and the second beyond it.
    var climb = new Climb(x -> x == 2 ? List.of(0, 1, 2, -1, 5) : List.of(0, 1, 2));
    var outcome = (Outcome.Different) comparison(climb, LOW).run();
    assertEquals(
        List.of("kernel Up(-1)", "kernel Up(5)"),
        ((Mismatch.Steps) outcome.mismatch())
            .extra().stream().map(it -> it.side() + " " + it.action()).toList());
  }

  @Test
  @Tag("exhaustive")
  void theSpecMustStayWithinTheBoundOfTheClass() throws IOException {
    var hint = "The spec reaches a state outside the class's bound: give the spec the same bound";
    var low = new Climb(x -> List.of(0, 1, 2), List.of(it -> it.x <= 3), List.of());
    assertFails(comparison(low, ""), "Only the spec begins with x = 9.\n" + hint);
    // The spec has no step from 3, so the bound alone would hide the wrong step from 0 to 3.
    var wrong =
        new Climb(x -> x == 0 ? List.of(1, 3) : List.of(1), List.of(it -> it.x < 3), List.of());
    assertFails(comparison(wrong, LOW + "\nACTION_CONSTRAINT Steady"), hint);
  }

  @Test
  @Tag("exhaustive")
  void anErrorInAConstraintIsReportedWithItsCause() throws IOException {
    var comparison = comparison(new Climb(x -> List.of(0, 1, 2)), "CONSTRAINT Broken");
    var message = assertThrows(TlcException.class, comparison::require).getMessage() + "";
    assertTrue(message.startsWith("Climb.tla:9:20: Attempted to apply the operator"), message);
  }

  @Test
  @Tag("exhaustive")
  void statesAndEventsCanBeMapped() throws IOException {
    record Down(int n) {}
    var climb = new Climb(x -> List.of(0, 1, 2), List.of(it -> it.x <= 3), List.of());
    var renamed =
        comparison(climb, LOW).variables(it -> Map.of("x", it.x)).actions(it -> new Down(it.n));
    assertFails(renamed, "These steps differ only in their names.");
    assertEquals(5, renamed.withoutNames().require().transitions());
  }

  @Test
  @Tag("exhaustive")
  void withoutNamesOnlyStepsThatChangeNothingAreLeftOut() throws IOException {
    var climb = new Climb(x -> x == 1 ? List.of(1, -1) : List.of(1, 2));
    assertFails(
        comparison(climb, LOW).withoutNames(),
        """
           1  Up(1)
        Then only the spec can make this change, by Up(2):
              • x: 1 → 3
        Then only the class can make this change, by Up(-1):
              • x: 1 → 0
        """);
  }

  @Test
  @Tag("exhaustive")
  void aMappingThatHidesAStepIsRefused() throws IOException {
    // The step from 3 to 4 would look like one that changes nothing.
    var climb = new Climb(x -> List.of(0, 1, 2).subList(0, Math.clamp(x == 3 ? 2 : 4 - x, 0, 3)));
    var merging =
        comparison(climb, LOW).withoutNames().variables(it -> it.x == 4 ? new State(3) : it);
    assertEquals(
        "two states differ (x: 3 vs 4), but both are translated to [x |-> 3]: each state needs a value of its own",
        assertThrows(IllegalArgumentException.class, merging::require).getMessage());
  }
}
