package tern.ceph.trace.describe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;
import tern.tla.trace.NamedCall;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.ReplayTarget;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Checks that replaying and transforming a trace preserves its loop.
final class BehaviourTest {
  /// A traffic light that switches on, then alternates between green and red.
  private static final ReplayTarget LIGHT =
      new ReplayTarget() {
        @Override
        public Value initial() {
          return light("off");
        }

        @Override
        public List<ValuePath.Move> moves(Value state) {
          return List.of(
              new ValuePath.Move(
                  new NamedCall("Turn"), light(state.equals(light("red")) ? "green" : "red")));
        }
      };

  private static Value light(String colour) {
    return Value.record(Map.of("light", Value.of(colour)));
  }

  private static Trace trace(int repeated, String... colours) {
    var steps = new ArrayList<RecordedStep>();
    for (String colour : colours) {
      steps.add(new RecordedStep(steps.size() + 1, null, light(colour)));
    }
    return new Trace("t", 1, TraceHeader.UNKNOWN, steps, OptionalInt.of(repeated));
  }

  @Test
  void aReplayKeepsTheLoop() {
    var outcome = TraceReplay.run(trace(2, "off", "red", "green", "red"), LIGHT);
    assertInstanceOf(TraceReplay.Agreement.class, outcome);
    assertEquals(OptionalInt.of(2), outcome.behaviour().repeated());
  }

  @Test
  void aLoopThatDoesNotCloseIsADivergence() {
    var outcome = TraceReplay.run(trace(1, "off", "red", "green"), LIGHT);
    var divergence = assertInstanceOf(TraceReplay.Divergence.class, outcome);
    assertEquals(3, divergence.line());
    assertEquals(
        "the last step does not close the loop: the final state differs from the state after step 1",
        divergence.what());
    assertEquals(1, divergence.differences().size());
  }

  @Test
  void aLoopMustCloseEvenWithoutAModel() {
    assertEquals(
        OptionalInt.of(2), ValuePath.of(trace(2, "off", "red", "green", "red")).repeated());
    var open =
        assertThrows(
            TraceFormatException.class, () -> ValuePath.of(trace(2, "off", "red", "green")));
    assertEquals(
        "t:3: the last step does not close the loop: the final state differs from the state at the start",
        open.getMessage());
  }

  @Test
  void aLoopCannotBeLongerThanItsTrace() {
    var bad =
        assertThrows(
            TraceFormatException.class, () -> TraceReplay.run(trace(2, "off", "red"), LIGHT));
    assertEquals("t:1: the trace repeats its last 2 steps, but has only 1", bad.getMessage());
  }

  @Test
  void stutteringStepsAreNotCounted() {
    var behaviour = ValuePath.of(trace(4, "off", "off", "red", "red", "green", "green", "red"));
    assertEquals(OptionalInt.of(2), behaviour.withoutStuttering().repeated());
    var still = ValuePath.of(trace(1, "off", "red", "red")).withoutStuttering();
    assertEquals(OptionalInt.of(0), still.repeated());
    assertEquals(1, still.moves().size());
  }
}
