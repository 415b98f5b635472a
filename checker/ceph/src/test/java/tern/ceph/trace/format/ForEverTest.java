package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tern.binding.report.TraceConclusion;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.TraceDescription;
import tern.engine.report.Paper;
import tern.tla.trace.ValuePath;

/// Checks that each format marks the loop of an infinite trace.
final class ForEverTest {
  private static final TraceConclusion BAD = new TraceConclusion(true, "✗ It never ends.");

  /// Returns three steps, of which the last `repeated` are declared to be a loop.
  private static ValuePath behaviour(OptionalInt repeated) {
    var machine = new KernelMachine(SmallModel.of("one").with("Exports", 1).model());
    var moves = new ArrayList<ValuePath.Move>();
    var state = machine.initial();
    for (int step = 0; step < 3; step++) {
      moves.add(machine.moves(state).getFirst());
      state = moves.getLast().next();
    }
    return new ValuePath(machine.initial(), moves, repeated);
  }

  private static TraceDescription story(OptionalInt repeated) {
    return TraceDescription.of(behaviour(repeated));
  }

  private static int line(String part, String text) {
    var lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).contains(part)) {
        return i;
      }
    }
    throw new AssertionError("no " + part + " in\n" + text);
  }

  private static String diagram(OptionalInt repeated) {
    return Diagram.of(story(repeated), List.of(), BAD, Paper.PLAIN);
  }

  @Test
  void aCycleBeginsAfterTheStem() {
    String text = diagram(OptionalInt.of(2));
    int mark = line("∞ from here on, these steps repeat forever:", text);
    assertTrue(line("  1   ", text) < mark, text);
    assertTrue(mark < line("  2   ", text), text);
    assertEquals(1, text.split("∞", -1).length - 1);
  }

  @Test
  void aBehaviourCanRepeatAllOfItself() {
    String text = diagram(OptionalInt.of(3));
    assertTrue(
        line("∞ from here on, these steps repeat forever:", text) < line("  1   ", text), text);
  }

  @Test
  void aStutteringEndIsShownAfterTheLastStep() {
    String text = diagram(OptionalInt.of(0));
    int mark = line("∞ from here on, nothing more happens.", text);
    assertTrue(line("  3   ", text) < mark && mark < line("✗", text), text);
  }

  @Test
  void aFiniteTraceIsNotShownAsInfinite() {
    assertFalse(diagram(OptionalInt.empty()).contains("∞"));
  }

  @Test
  void mermaidHasALoopAroundTheCycle() {
    String text = Diagram.mermaid(story(OptionalInt.of(2)), BAD);
    assertTrue(line(": 1 ", text) < line("    loop forever", text), text);
    assertTrue(line("    loop forever", text) < line(": 2 ", text), text);
    assertTrue(line(": 3 ", text) < line("    end", text), text);
    assertTrue(line("    end", text) < line("✗", text), text);
  }

  @Test
  void mermaidSaysWhereTheLoopGoesBackTo() {
    String text = Diagram.mermaid(story(OptionalInt.of(2)), BAD);
    int back = line("∞ the state is the same as after step 1", text);
    assertTrue(line(": 3 ", text) < back && back < line("    end", text), text);
    assertTrue(
        Diagram.mermaid(story(OptionalInt.of(3)), BAD)
            .contains("∞ the state is the same as at the start"));
  }

  @Test
  void mermaidHasNoLoopWhereNothingIsRepeated() {
    String text = Diagram.mermaid(story(OptionalInt.of(0)), BAD);
    assertFalse(text.contains("loop"));
    assertTrue(line(": 3 ", text) < line("∞ from here on, nothing more happens", text), text);
    assertFalse(Diagram.mermaid(story(OptionalInt.empty()), BAD).contains("∞"));
  }

  @Test
  void shiVizNamesTheRepeatedStepsInTheLastStep() {
    assertTrue(
        ShiViz.of(behaviour(OptionalInt.of(2))).endsWith("; ∞ steps 2 to 3 repeat forever\n"));
    assertTrue(
        ShiViz.of(behaviour(OptionalInt.of(0)))
            .endsWith("; ∞ from here on, nothing more happens\n"));
    assertFalse(ShiViz.of(behaviour(OptionalInt.empty())).contains("∞"));
  }
}
