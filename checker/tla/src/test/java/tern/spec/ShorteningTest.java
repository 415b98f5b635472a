package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.tla.trace.Fields;

final class ShorteningTest {
  /// A driver that is wrong in its twelfth call.
  static class Clock {
    int n;
    int calls;

    void add(int hours) {
      n = ++calls == 12 ? -1 : (n + hours) % 7;
    }

    Map<String, ?> observe() {
      return Map.of("n", n);
    }
  }

  private static Spec clock() {
    return Spec.of(
        "Clock",
        List.of(hour(0)),
        state -> {
          int n = ((Int) Fields.field(state, "n")).number();
          return IntStream.rangeClosed(1, 3)
              .mapToObj(k ->
                  new TraceStep(new ActionCall("Add", List.of(Value.of(k))), hour((n + k) % 7)))
              .toList();
        });
  }

  private static Value hour(int n) {
    return Value.record(Map.of("n", Value.of(n)));
  }

  private static void assertFindsTheTwelfthCall(Supplier<?> drivers) {
    var message =
        String.valueOf(
            assertThrows(AssertionError.class, () -> clock().test(drivers, 500, 1)).getMessage());
    assertTrue(message.contains("after 12 steps") && message.contains("-1 in the code"), message);
  }

  @Test
  void aDriverThatIsTiedToItsThreadShowsItsOwnFault() {
    class Confined extends Clock {
      final Thread owner = Thread.currentThread();

      @Override
      void add(int hours) {
        if (!owner.equals(Thread.currentThread())) {
          throw new WrongThreadException();
        }
        super.add(hours);
      }
    }
    assertFindsTheTwelfthCall(Confined::new);
  }

  @Test
  void aShorterFailureOfAnotherKindDoesNotReplaceTheFirst() {
    class Closing extends Clock implements AutoCloseable {
      @Override
      public void close() {
        if (calls > 0 && calls < 12) {
          throw new IllegalStateException("closed too early");
        }
      }
    }
    assertFindsTheTwelfthCall(Closing::new);
  }

  @Test
  void theCandidatesForJqwikDoNotDependOnTheCache() {
    var warm = clock();
    var _ = warm.behaviour("Add(1), ".repeat(6) + "Add(1)"); // expands every state
    try (var series = warm.series()) {
      for (long seed = 0; seed < 20; seed++) {
        var drawn = series.draw(seed, 4);
        assertEquals(
            clock().behaviour(drawn.toString()).shorter().map(Object::toString).toList(),
            drawn.shorter().map(Object::toString).toList());
      }
    }
  }

  @Test
  void behavioursWithTheSameStepsAreEqual() {
    var spec = clock();
    assertEquals(spec.behaviour("Add(1), Add(2)"), spec.behaviour("Add(1), Add(2)"));
    assertEquals(spec.behaviour("Add(1)").hashCode(), spec.behaviour("Add(1)").hashCode());
    assertNotEquals(spec.behaviour("Add(1), Add(2)"), spec.behaviour("Add(2), Add(1)"));
  }
}
