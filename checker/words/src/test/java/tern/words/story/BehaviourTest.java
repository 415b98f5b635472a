package tern.words.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;
import tern.tla.trace.BadTrace;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Call;
import tern.tla.trace.Machine;
import tern.tla.trace.Replay;
import tern.tla.trace.Step;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHead;

/// Checks that replaying and transforming a trace preserves its loop.
final class BehaviourTest {
  /// A traffic light that switches on, then alternates between green and red.
  private static final Machine LIGHT =
      new Machine() {
        @Override
        public Value initial() {
          return light("off");
        }

        @Override
        public List<Behaviour.Move> moves(Value state) {
          return List.of(
              new Behaviour.Move(
                  new Call("Turn"), light(state.equals(light("red")) ? "green" : "red")));
        }
      };

  private static Value light(String colour) {
    return Value.record(Map.of("light", Value.of(colour)));
  }

  private static Trace trace(int repeated, String... colours) {
    var steps = new ArrayList<Step>();
    for (String colour : colours) {
      steps.add(new Step(steps.size() + 1, null, light(colour)));
    }
    return new Trace("t", 1, TraceHead.UNKNOWN, steps, OptionalInt.of(repeated));
  }

  @Test
  void aReplayKeepsTheLoop() {
    var outcome = Replay.run(trace(2, "off", "red", "green", "red"), LIGHT);
    assertInstanceOf(Replay.Agreement.class, outcome);
    assertEquals(OptionalInt.of(2), outcome.behaviour().repeated());
  }

  @Test
  void aLoopThatDoesNotCloseIsADivergence() {
    var outcome = Replay.run(trace(1, "off", "red", "green"), LIGHT);
    var divergence = assertInstanceOf(Replay.Divergence.class, outcome);
    assertEquals(3, divergence.line());
    assertEquals(
        "the last step does not close the loop: the final state differs from the state after step 1",
        divergence.what());
    assertEquals(1, divergence.differences().size());
  }

  @Test
  void aLoopMustCloseEvenWithoutAModel() {
    assertEquals(
        OptionalInt.of(2), Behaviour.of(trace(2, "off", "red", "green", "red")).repeated());
    var open = assertThrows(BadTrace.class, () -> Behaviour.of(trace(2, "off", "red", "green")));
    assertEquals(
        "t:3: the last step does not close the loop: the final state differs from the state at the start",
        open.getMessage());
  }

  @Test
  void moreStepsThanThereAreCannotBeRepeated() {
    var bad = assertThrows(BadTrace.class, () -> Replay.run(trace(2, "off", "red"), LIGHT));
    assertEquals("t:1: the trace repeats its last 2 steps, but has only 1", bad.getMessage());
  }

  @Test
  void stepsInWhichNothingHappensAreNotCounted() {
    var behaviour = Behaviour.of(trace(4, "off", "off", "red", "red", "green", "green", "red"));
    assertEquals(OptionalInt.of(2), behaviour.withoutStuttering().repeated());
    var still = Behaviour.of(trace(1, "off", "red", "red")).withoutStuttering();
    assertEquals(OptionalInt.of(0), still.repeated());
    assertEquals(1, still.moves().size());
  }
}
