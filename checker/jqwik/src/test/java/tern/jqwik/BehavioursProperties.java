package tern.jqwik;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.statistics.Statistics;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.spec.Behaviour;
import tern.spec.Spec;
import tern.support.UserError;

@SuppressWarnings("unused") // the drivers' methods are found by reflection
class BehavioursProperties {
  private static final List<AssertionError> FAILURES = new ArrayList<>();
  private static final Value ON = Value.record(Map.of("on", Value.of(true)));
  private static final Spec SPEC =
      Spec.of(
          "Idle",
          List.of(ON),
          state -> List.of(new TraceStep(new ActionCall("Tick", List.of()), ON)));

  /// Differs from the spec in its twelfth call, and throws if it is closed before that.
  static class Idle implements AutoCloseable {
    int calls;

    void tick() {
      calls++;
    }

    Map<String, ?> observe() {
      return Map.of("on", calls < 12);
    }

    @Override
    public void close() {
      if (calls < 12) {
        throw new IllegalStateException("closed too early");
      }
    }
  }

  static final class FailsInTheTwelfthCall implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      throw new AssertionError("the property has passed");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      var message = String.valueOf(result.throwable().orElseThrow().getMessage());
      assertEquals(
          "Idle differs from Idle after 12 steps:", message.lines().findFirst().orElse(""));
      assertTrue(message.contains("Final state of the spec:"), message);
      assertEquals(
          "Idle differs from Idle after 12 steps (before shrinking)",
          FAILURES.getFirst().getMessage());
      return result.mapToSuccessful();
    }
  }

  @Provide
  Arbitrary<Behaviour> behaviours() {
    return Behaviours.of(SPEC, 30);
  }

  @Property(seed = "1", shrinking = ShrinkingMode.FULL)
  @PerProperty(FailsInTheTwelfthCall.class)
  void shrinkingKeepsTheKindOfFailure(@ForAll("behaviours") Behaviour behaviour) {
    try {
      behaviour.replayOn(new Idle());
    } catch (AssertionError e) {
      FAILURES.add(e);
      throw e;
    }
  }

  @Example
  void aCallOfJqwikInADriverIsRefusedAndIsNoDifference() {
    for (Runnable misuse :
        List.<Runnable>of(() -> Assume.that(false), () -> Statistics.collect(1))) {
      class Misusing extends Idle {
        @Override
        void tick() {
          misuse.run();
        }
      }
      var error =
          assertThrows(UserError.class, () -> SPEC.behaviour("Tick").replayOn(new Misusing()));
      assertTrue(String.valueOf(error.getMessage()).contains("uses jqwik"), error::getMessage);
    }
  }
}
