package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.noDeadlock;
import static tern.harness.Transcripts.assertTranscript;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.checker.engine.Step;
import tern.testing.TestSeed;

/// Tests that searches, walks and the fuzzer agree on bounds and deadlocks.
@Tag("seeded")
class BoundAndDeadlockTest {
  /// A counter that stops at `end`, and is explored up to `most`.
  record Counter(int end, int most) implements StateMachine<Integer, String>, Assumes<Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      if (n > most) {
        throw new AssertionError("a step beyond the bound");
      }
      return n < end ? List.of(new Step<>("Count", n + 1)) : List.of();
    }

    @Override
    public List<Predicate<Integer>> bounds() {
      return List.of(n -> n <= most);
    }
  }

  private static final Counter CUT = new Counter(9, 3);
  private static final Counter STUCK = new Counter(2, 3);

  private static List<String> messages(Result<?, ?> result) {
    return result.violations().stream().map(Violation::what).toList();
  }

  @Test
  void aStateOutsideTheBoundIsNoDeadlockAndNoLivenessViolation() {
    assertTranscript(
        "within-bound", Check.of(CUT).noDeadlock().inevitably("Nine", n -> n == 9).run());
  }

  @Test
  void aBehaviourMayStopAtTheBoundIfTheStepAcrossItIsNotFair() {
    var check = Check.of(CUT).leadsTo("On", n -> n == 3, n -> n > 3).fair(Fairness.none());
    assertEquals(3, check.run().violations().getFirst().path().last());
  }

  @Test
  void theFirstStateOutsideTheBoundIsChecked() {
    var result =
        Check.of(CUT)
            .always("Small", n -> n < 4)
            .sometimes("Four", n -> n == 4)
            .sometimes("Five", n -> n == 5)
            .run();
    assertEquals(
        List.of(
            "✗ Small does not hold after 4 steps",
            "✗ Five is not reachable: 4 states, within the bound"),
        messages(result));
  }

  @Test
  void theBoundsOfACheckAddToThoseOfTheProtocol() {
    assertEquals(2, Check.of(CUT).bound(n -> n != 2).run().states());
    assertEquals(4, Check.of(CUT).bound(n -> n != 7).run().states());
  }

  @Test
  void aStateIsFoundIfOnlyOneOrderOfIndependentStepsStaysWithinTheBound() {
    var counters =
        new TwoNodes(
            TwoNodes.BOTH_WAYS,
            List.of(),
            (node, n) -> n < 40 ? List.of(Move.owed("Count", n + 1, List.of())) : List.of(),
            message -> List.of());
    var result = Check.of(counters).bound(s -> s.get(0) <= s.get(1)).threads(1).run();
    assertEquals(List.of(41 * 42 / 2, 40), List.of(result.states(), result.cuts()));
  }

  @Test
  void aBoundThatExcludesEveryInitialStateIsAMistake() {
    assertThrows(InvalidProtocolException.class, () -> Check.of(CUT).bound(n -> n > 0).run());
    assertThrows(InvalidProtocolException.class, () -> Fuzz.of(new Counter(9, -1)));
  }

  @Test
  void aBoundThatThrowsLeavesThePropertiesUndecided() {
    var result = Check.of(CUT).noDeadlock().bound(n -> 1 / (n - 2) < 5).run();
    assertEquals("throws ArithmeticException", result.violations().getFirst().property());
    assertEquals(List.of("NoDeadlock"), result.undecided());
  }

  @Test
  void aStateWithoutStepsIsADeadlockUnlessItIsFinal() {
    assertEquals(
        List.of("✗ NoDeadlock does not hold after 2 steps: no step is enabled"),
        messages(Check.of(STUCK).noDeadlock().run()));
    assertTrue(Check.of(STUCK).noDeadlock(n -> n == 2).run().holds());
    assertFalse(Check.of(STUCK).noDeadlock(n -> n == 1).run().holds());
  }

  @Test
  void aStepThatChangesNothingIsNoDeadlock() {
    var idle = new Machine<>(0, Machine::go);
    assertTrue(Check.of(idle).noDeadlock().run().holds());
    assertTrue(Fuzz.of(idle).seed(TestSeed.VALUE).check(noDeadlock()).events(100).run().holds());
  }

  @Test
  void aMoveWithoutBudgetDoesNotPreventADeadlock() {
    var spending =
        new TwoNodes(
            TwoNodes.BOTH_WAYS,
            List.of(1),
            (node, n) -> List.of(new Move<>("Spend", n, List.of(), 0, false)),
            message -> List.of());
    assertEquals(1, Check.of(spending).noDeadlock().run().violations().getFirst().path().length());
    var fuzzed = Fuzz.of(spending).seed(TestSeed.VALUE).check(noDeadlock()).events(100).run();
    assertEquals(Set.of("NoDeadlock"), fuzzed.violations().keySet());
  }

  @Test
  void theLimitsCanBeSetOneByOne() {
    var endless = Check.of(new Machine<>(0, n -> Machine.go(n + 1))).noDeadlock();
    endless.maxStates(50).maxTime(Duration.ofSeconds(77));
    var message =
        String.valueOf(assertThrows(UnboundedException.class, endless::requireHolds).getMessage());
    assertTrue(message.contains("the limit of 50 states"), message);
  }

  @Test
  void aWalkEndsOutsideTheBoundWithoutADeadEnd() {
    for (var counter : List.of(CUT, STUCK)) {
      var walk = new Walk<>(counter);
      while (!walk.steps().isEmpty()) {
        walk.take(walk.steps().getFirst());
      }
      assertEquals(
          counter.equals(CUT) ? List.of(4, false, false) : List.of(2, true, true),
          List.of(walk.state(), walk.isWithinBound(), walk.isDeadEnd()));
    }
  }

  @Test
  void theFuzzerStopsAtTheBoundAndLeavesLivenessUndecided() {
    var result =
        Fuzz.of(CUT)
            .seed(TestSeed.VALUE)
            .check(noDeadlock(), Property.leadsTo("On", n -> true, n -> false))
            .check(Property.always("Small", n -> n < 4), Property.always("Tiny", n -> n < 5))
            .events(200)
            .run();
    assertEquals(Set.of("Small"), result.violations().keySet());
    assertEquals(List.of("On"), result.unchecked());
    assertTrue(result.toString().contains("no state beyond it was searched"));
  }

  @Test
  void theFuzzerAndItsSamplerFindADeadlock() {
    var fuzz = Fuzz.of(STUCK).seed(TestSeed.VALUE).check(noDeadlock()).events(200);
    assertEquals(
        List.of(List.of("Count", "Count")),
        fuzz.run().violations().values().stream().map(Schedule::steps).toList());
    assertEquals(List.of("NoDeadlock"), fuzz.sampler().draw(1, 10).violated());
    assertTrue(
        Fuzz.of(STUCK)
            .seed(TestSeed.VALUE)
            .check(noDeadlock(n -> n == 2))
            .events(200)
            .run()
            .holds());
  }

  @Test
  void aSimulationWithoutStepsIsADeadlock() {
    class Once implements Simulation {
      private boolean done;

      @Override
      public List<String> enabled() {
        return done ? List.of() : List.of("Go");
      }

      @Override
      public void take(String step) {
        done = true;
      }
    }
    assertTrue(
        Fuzz.of(Once::new)
            .seed(TestSeed.VALUE)
            .check(noDeadlock(it -> it.done))
            .events(20)
            .run()
            .holds());
    assertFalse(
        Fuzz.of(Once::new).seed(TestSeed.VALUE).check(noDeadlock()).events(20).run().holds());
  }
}
