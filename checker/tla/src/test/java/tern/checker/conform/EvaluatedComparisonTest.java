package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.testing.Sharded;

/// Tests comparisons of graphs that are large enough for Tern's evaluator to take over. Each flaw
/// lies far beyond the states that TLC computes first.
@Tag("exhaustive")
final class EvaluatedComparisonTest {
  private static final int SIZE = 60;
  private static final String MODULE =
      """
      ---- MODULE Grid ----
      EXTENDS Integers
      CONSTANT Flaw
      VARIABLES x, y
      AtFlaw(kind) == Flaw = kind /\\ x = 55 /\\ y = 57
      Init == x = 0 /\\ y = 0
      Right == x < 60 /\\ x' = x + 1 /\\ y' = y
      Climb == y' = y + 1 /\\ x' = x
      Up == (AtFlaw(1) => 1 \\div 0 = 0) /\\ Climb
      Next == ~AtFlaw(2) /\\ (Right \\/ Up)
      Low == y <= 60
      Safe == ~AtFlaw(3) /\\ (Flaw = 4 /\\ x = 55 => Low)
      Steady == [][~AtFlaw(5)]_<<x, y>>
      ====
      """;

  @TempDir private Path directory;

  record State(int x, int y) {}

  enum Event {
    Right,
    Up,
    Climb
  }

  /// The spec's graph without its constraint, in which one step may be wrong.
  ///
  /// @param up the name of the steps that raise `y`
  /// @param stride the change of `x` in the state of the flaw; 0 for no step from there
  record Grid(Event up, int stride) implements StateMachine<State, Event> {
    @Override
    public State initial() {
      return new State(0, 0);
    }

    @Override
    public List<Step<State, Event>> steps(State now) {
      int change = now.equals(new State(55, 57)) ? stride : 1;
      var steps = new ArrayList<Step<State, Event>>();
      if (now.x < SIZE) {
        steps.add(new Step<>(Event.Right, new State(now.x + change, now.y)));
      }
      steps.add(new Step<>(up, new State(now.x, now.y + 1)));
      return change == 0 ? List.of() : steps;
    }
  }

  private SameGraph<State, Event> same(Grid grid, int flaw) throws IOException {
    Files.writeString(
        directory.resolve("Grid.cfg"),
        "INIT Init NEXT Next CONSTRAINT Low INVARIANT Safe PROPERTY Steady CHECK_DEADLOCK TRUE CONSTANT Flaw = "
            + flaw);
    return SameGraph.of(grid, Files.writeString(directory.resolve("Grid.tla"), MODULE));
  }

  private static void assertFails(String expected, Runnable comparison) {
    var text = Failures.text(assertThrows(AssertionError.class, comparison::run));
    assertTrue(text.contains(expected), text);
  }

  /// A class that names its steps after an inner action is left to TLC, which thus gives the
  /// counts.
  @Test
  void equalGraphsHaveTheCountsOfTlc() throws IOException {
    var evaluated = same(new Grid(Event.Up, 1), 0);
    var ofTlc = same(new Grid(Event.Climb, 1), 0);
    var certificate = evaluated.require();
    var reference = ofTlc.require();
    assertEquals(
        List.of(reference.states(), reference.transitions(), reference.repeated()),
        List.of(certificate.states(), certificate.transitions(), certificate.repeated()));
    var note = "Tern's evaluator computed the spec's graph, and TLC agrees on 1,000 states";
    assertTrue(certificate.scope().notes().contains(note), certificate::toString);
    assertFalse(certificate.toString().contains("TLC checked"), certificate::toString);
    assertTrue(reference.toString().contains("TLC checked"), reference::toString);
    var replayed = evaluated.replay(Integer.MAX_VALUE, 1);
    assertEquals(certificate.states(), replayed.states());
    assertEquals(ofTlc.replay(Integer.MAX_VALUE, 1), replayed);
  }

  @ParameterizedTest
  @Sharded(3)
  @CsvSource({
    "0, 2, 'x: spec 56, class 57'",
    "1, 1, The second argument of \\div is 0",
    "2, 0, deadlock",
    "3, 1, Safe",
    "4, 1, Safe",
    "5, 1, Steady"
  })
  void aDeepFlawFailsBothComparisons(int flaw, int stride, String expected) throws IOException {
    var same = same(new Grid(Event.Up, stride), flaw);
    assertFails(expected, same::require);
    assertFails(expected, () -> same.replay(Integer.MAX_VALUE, 1));
  }
}
