package tern.harness;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;

class StepPropertyTest {
  /// Counts from 0 to 2 and starts again, or stays as it is.
  private record Clock() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer hour) {
      return List.of(new Step<>("Wait", hour), new Step<>("Tick", (hour + 1) % 3));
    }
  }

  /// Sends the terms 1 and 2 to each peer, and adopts every term that it receives.
  private record Member() implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      List.of(1, 2).forEach(term -> me.broadcast(me.peers(), term));
      return 0;
    }

    @Override
    public Integer receive(Integer term, Address from, Integer other, Context<Integer> me) {
      return other;
    }
  }

  private record Terms(boolean ordered) implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      var all = system.add("member", 2, new Member());
      if (ordered) {
        system.ordered();
      }
      system.everyStep(
          "TermsGrow",
          (before, after) ->
              all.members().stream().allMatch(it -> before.state(all, it) <= after.state(all, it)));
      system.inevitably("Latest", world -> world.count(all, 2) > 0);
      system.eventuallyAlways("Agree", world -> world.count(all, 2) == 2);
    }
  }

  @Test
  void aStepToAKnownStateIsCheckedButNotAStepThatChangesNothing() {
    BiPredicate<Integer, Integer> grows = (before, after) -> before < after;
    var violation = Check.of(new Clock()).everyStep("Grows", grows).run().violations().getFirst();
    assertEquals("✗ Grows does not hold after 3 steps", violation.what());
    assertEquals(0, violation.path().last());
    var fuzz = Fuzz.of(new Clock()).seed(1).events(500).everyStep("Grows", grows);
    assertEquals(
        List.of("Tick", "Tick", "Tick"),
        requireNonNull(fuzz.run().violations().get("Grows")).steps());
    assertTrue(Check.of(new Clock()).everyStep("Moves", (a, b) -> !a.equals(b)).run().holds());
  }

  @Test
  void actorsDeclarePropertiesOfStepsAndOfConvergence() {
    Check.of(new Terms(true)).requireHolds();
    var violations = Check.of(new Terms(false)).run().violations();
    assertEquals(
        List.of(
            "✗ TermsGrow does not hold after 2 steps",
            "✗ Agree does not hold: at the end it stays false forever"),
        violations.stream().map(Violation::what).toList());
    var found = Fuzz.of(new Terms(false)).seed(1).events(500).run().violations();
    assertEquals(2, requireNonNull(found.get("TermsGrow")).steps().size());
  }

  /// The search skips the successors of steps that commute, unless a property reads them.
  @Test
  void aPropertyOfStepsSeesEveryTransitionWithItsMessages() {
    Set<List<String>> seen = new HashSet<>();
    var check = Check.of(new Terms(true)).threads(1);
    var result =
        check
            .everyStep(
                "Delivers",
                (before, after) -> {
                  seen.add(List.of(before.toString(), after.toString()));
                  return after.inFlight() == before.inFlight() - 1;
                })
            .run();
    assertEquals(List.of(), result.violations());
    assertEquals(12, seen.size());
  }

  @Test
  void anExceptionIsAViolationOfTheProperty() {
    var result = Check.of(new Clock()).everyStep("Ratio", (a, b) -> a / b >= 0).run();
    assertTrue(result.violations().getFirst().what().startsWith("✗ Ratio throws after 2 steps"));
  }

  @Test
  void aMutableSystemCannotHaveAPropertyOfSteps() {
    var fuzz = Fuzz.simulate(simulator -> new ArrayList<>()).everyStep("Grows", (a, b) -> true);
    assertThrows(InvalidProtocolException.class, fuzz::run);
  }

  @Test
  void aPredicateThatIsTrueOnlyOnAndOffViolatesEventuallyAlways() {
    var result =
        Check.of(new Clock())
            .eventually("Recurs", hour -> hour < 2)
            .eventuallyAlways("Lasts", hour -> hour < 2)
            .run();
    assertEquals(
        List.of("✗ Lasts does not hold: in a loop of 3 steps it is false again and again"),
        result.violations().stream().map(Violation::what).toList());
  }
}
