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
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;

/// Tests how a fuzzing run is divided between walks and the check of all initial states.
class FuzzInitialStatesTest {
  private static final int LAYOUTS = 10_000;
  private static final String UNCHECKED = " of 10,000 initial states were not checked";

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
  void allAreCheckedBeforeAnyWalk() {
    var begun = ConcurrentHashMap.<Integer>newKeySet();
    var beforeMoves = ConcurrentHashMap.<Integer>newKeySet();
    var result =
        fuzz.always(
                "Noted",
                it -> {
                  begun.add(it.layout);
                  if (it.moves > 0) {
                    beforeMoves.add(begun.size());
                  }
                  return true;
                })
            .events(1_000)
            .run();
    assertEquals(List.of(), result.warnings());
    assertEquals(Set.of(LAYOUTS), beforeMoves);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, LAYOUTS - 1, LAYOUTS / 2})
  void fewEventsLeaveNoneUnchecked(int faulty) {
    var result = fuzz.always("Usual", it -> it.layout != faulty).events(10).run();
    assertEquals(Set.of("Usual"), result.violations().keySet());
    assertFalse(result.toString().contains(UNCHECKED), result.toString());
  }

  @Test
  void aRunThatEndsAtAViolationSaysHowManyAreLeft() {
    var result = fuzz.always("Usual", it -> it.layout != 0).untilFirst().run();
    assertEquals(List.of("9,999" + UNCHECKED), result.warnings());
  }

  @Test
  void aRunThatLeavesSomeUncheckedIsNotDecided() {
    var result =
        fuzz.always("Usual", it -> it.layout >= 0).time(Duration.ofNanos(1)).skip("no-step").run();
    assertEquals(Verdict.NOT_DECIDED, result.verdict());
    var remedy = UNCHECKED + "; raise the time limit, or limit only the events";
    assertTrue(result.toString().contains(remedy), result.toString());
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

  /// Checking all initial states would take twenty seconds, and half of the limit suffices for 250.
  @Test
  @Tag("exhaustive")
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
    var left = result.warnings().getFirst().replaceFirst(UNCHECKED + ".*", "").replace(",", "");
    assertTrue(Integer.parseInt(left) >= LAYOUTS - 251, left);
  }
}
