package tern.harness;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;

/// Tests how a fuzzing run is divided between walks and the check of all initial states.
class FuzzInitialStatesTest {
  static final int LAYOUTS = 10_000;
  private static final String UNCHECKED = "before all initial states were checked";

  record State(int layout, int moves) {}

  record Layouts() implements StateMachine<State, String> {
    @Override
    public State initial() {
      return new State(0, 0);
    }

    @Override
    public List<State> initialStates() {
      return IntStream.range(0, LAYOUTS).mapToObj(it -> new State(it, 0)).toList();
    }

    @Override
    public List<Step<State, String>> steps(State now) {
      return now.moves < 9
          ? List.of(new Step<>("Move", new State(now.layout, now.moves + 1)))
          : List.of();
    }
  }

  private final Fuzz<State, String> fuzz = Fuzz.of(new Layouts()).seed(1);

  @Test
  void walksBeginAfterAPortionOfTheChecks() {
    var begun = ConcurrentHashMap.<Integer>newKeySet();
    var afterRounds = new ArrayList<Integer>();
    var result =
        fuzz.always("Noted", it -> begun.add(it.layout) || it.moves >= 0)
            .progress(events -> afterRounds.add(begun.size()))
            .events(1_000)
            .run();
    assertTrue(result.holds());
    assertTrue(afterRounds.get(1) < LAYOUTS / 2, "after the first round: " + afterRounds);
    assertEquals(LAYOUTS, begun.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, LAYOUTS - 1, LAYOUTS / 2})
  void theRestIsCheckedAfterTheLastRound(int faulty) {
    var result = fuzz.always("Usual", it -> it.layout != faulty).events(10).run();
    assertEquals(Set.of("Usual"), result.violations().keySet());
    assertFalse(result.toString().contains(UNCHECKED), result.toString());
  }

  @Test
  void aRunThatEndsAtAViolationWarnsOfTheRest() {
    var result = fuzz.always("Few", it -> it.moves < 3).untilFirst().run();
    assertTrue(result.toString().contains("the run ended " + UNCHECKED), result.toString());
  }

  /// A step may cost so much that the time limit allows only one round.
  @Test
  void underATimeLimitCheapChecksComeBeforeAnyWalk() {
    var result =
        fuzz.always("Usual", it -> it.layout != LAYOUTS - 1)
            .time(Duration.ofMinutes(10))
            .untilFirst()
            .run();
    assertEquals(Set.of("Usual"), result.violations().keySet());
    assertEquals(0, result.events());
  }

  @Test
  void aReachedGoalDoesNotPutOffTheChecks() {
    var result =
        fuzz.sometimes("Second", it -> it.layout > 0)
            .always("Usual", it -> it.layout != LAYOUTS / 2)
            .time(Duration.ofMinutes(10))
            .untilFirst()
            .run();
    assertEquals(Set.of("Usual"), result.violations().keySet());
    assertEquals(0, result.events());
  }

  @Test
  void aSlowReportDoesNotHideTheViolationOfALaterState() {
    var limit = Duration.ofSeconds(3);
    var isFirst = new AtomicBoolean(true);
    var result =
        fuzz.always("Early", it -> it.layout != 1)
            .always("Late", it -> it.layout != 100)
            .time(limit)
            .progress(
                events -> LockSupport.parkNanos(isFirst.getAndSet(false) ? limit.toNanos() : 0))
            .run();
    assertEquals(Set.of("Early", "Late"), result.violations().keySet());
  }

  @Test
  void aWalkWithoutMemoryHidesNoViolationOfAnInitialState() {
    var last = new State(LAYOUTS - 1, 0);
    var result =
        fuzz.always(
                "Usual",
                it -> {
                  if (it.moves == 5) {
                    throw new OutOfMemoryError();
                  }
                  return !it.equals(last);
                })
            .always("Few", it -> it.moves < 3)
            .run();
    assertEquals(Set.of("Few", "Usual"), result.violations().keySet());
    assertEquals(last, requireNonNull(result.violations().get("Usual")).states().getLast());
  }

  @Test
  void theListenerIsNotCalledForEachInitialViolation() {
    var calls = new ArrayList<Long>();
    var result =
        fuzz.always("First", it -> it.layout != 1)
            .always("Second", it -> it.layout != 2)
            .progress(calls::add)
            .events(10)
            .run();
    assertEquals(Set.of("First", "Second"), result.violations().keySet());
    assertEquals(List.of(0L, 10L), calls);
  }

  /// Checking all initial states would take twenty seconds.
  @Test
  void aCostlyInvariantLeavesTimeForWalks() {
    var result =
        fuzz.always(
                "Costly",
                it -> {
                  LockSupport.parkNanos(2_000_000);
                  return true;
                })
            .always("Few", it -> it.moves < 3)
            .time(Duration.ofSeconds(1))
            .run();
    assertEquals(Set.of("Few"), result.violations().keySet());
    assertTrue(result.toString().contains("the time ran out " + UNCHECKED), result.toString());
  }
}
