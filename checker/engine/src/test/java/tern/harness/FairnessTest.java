package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Fairness.strong;
import static tern.harness.Fairness.weak;
import static tern.harness.Transcripts.assertTranscript;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.checker.engine.Step;

/// Tests declared fairness and the leads-to property through [Check].
class FairnessTest {
  enum Power {
    Trip,
    Reset
  }

  record Spin(int wheel) {}

  /// A fuse that may trip, and that somebody may reset.
  record Fuse(List<Fairness<?>> fairness)
      implements StateMachine<Boolean, Power>, Assumes<Boolean> {
    @Override
    public Boolean initial() {
      return true;
    }

    @Override
    public List<Step<Boolean, Power>> steps(Boolean on) {
      return List.of(new Step<>(on ? Power.Trip : Power.Reset, !on));
    }

    @Override
    public List<Property<Boolean>> properties() {
      return List.of(Property.eventually("Lit", on -> on));
    }
  }

  private static Step<Integer, Object> step(Object event, int next) {
    return new Step<>(event, next);
  }

  private static Check<Integer, Object> machine(Function<Integer, List<Step<Integer, Object>>> f) {
    return Check.of(new Machine<>(0, f));
  }

  /// Two wheels, one in each bit, of which the second must come back to 0.
  private static Check<Integer, Object> wheels() {
    return machine(s -> List.of(step(new Spin(1), s ^ 1), step(new Spin(2), s ^ 2)))
        .eventually("SecondTurns", s -> s < 2);
  }

  /// A door that opens (1) and closes (0), and can be passed (2) only while it is open.
  private static Check<Integer, Object> door() {
    return machine(s ->
            switch (s) {
              case 0 -> List.of(step("Open", 1));
              case 1 -> List.of(step("Close", 0), step("Pass", 2));
              default -> List.of();
            })
        .inevitably("Passed", s -> s == 2);
  }

  private static List<?> loop(Result<?, ?> result) {
    return result.violations().getFirst().cycle().stream().map(Step::event).toList();
  }

  @Test
  void aStepThatIsNotDeclaredFairNeedNotHappen() {
    assertTrue(Check.of(new Fuse(List.of(Fairness.byDefault()))).run().holds());
    assertTrue(Check.of(new Fuse(List.of(weak(Power.Reset)))).run().holds());
    assertTranscript("unfair-step", Check.of(new Fuse(List.of(weak(Power.Trip)))).run());
  }

  @Test
  void anEmptyListOfDeclarationsMeansNoFairness() {
    var result = Check.of(new Fuse(List.of())).run();
    assertFalse(result.holds());
    assertEquals("no fairness", result.fairness());
  }

  @Test
  void theFairnessOfACheckReplacesThatOfTheProtocol() {
    var fuse = new Fuse(List.of(weak(Power.Reset)));
    assertFalse(Check.of(fuse).fair(Fairness.none()).run().holds());
    assertFalse(Check.of(fuse).fair(weak("Trip")).run().holds());
    assertTrue(Check.of(fuse).fair(weak("Reset")).fair(weak("Trip")).run().holds());
  }

  @Test
  void oneParameterStarvesAnotherUnlessEachIsFair() {
    assertEquals(List.of(new Spin(1), new Spin(1)), loop(wheels().run()));
    assertFalse(wheels().fair(strong(Spin.class)).run().holds());
    assertFalse(wheels().fair(weak(Spin.class).each(it -> it.wheel() > 0)).run().holds());
    assertFalse(
        wheels().fair(weak(Spin.class).where("first", it -> it.wheel() == 1)).run().holds());
    assertTrue(
        wheels().fair(weak(Spin.class).where("second", it -> it.wheel() == 2)).run().holds());
    assertTrue(wheels().fair(weak("Spin").each()).run().holds());
    assertEquals(
        "weak fairness of Spin for each wheel, and no other fairness",
        wheels().fair(weak(Spin.class).each("wheel", Spin::wheel)).requireHolds().fairness());
  }

  @Test
  void aStepThatIsEnabledOnAndOffNeedsStrongFairness() {
    assertEquals(List.of("Open", "Close"), loop(door().run()));
    assertTrue(door().fair(Fairness.byDefault(), strong("Pass")).run().holds());
    assertEquals(List.of(), loop(door().fair(strong("Pass")).run()));
  }

  @Test
  void theChoiceOfStepsMayDependOnTheState() {
    var first = weak(Spin.class).where("first", it -> it.wheel() == 1);
    Function<Integer, Fairness<?>> secondAt =
        at ->
            strong(Spin.class)
                .where("second", (Integer s, Spin it) -> s.equals(at) && it.wheel() == 2);
    assertTrue(wheels().fair(first, secondAt.apply(3)).run().holds());
    assertFalse(wheels().fair(first, secondAt.apply(1)).run().holds());
  }

  /// Two nodes that each flip their own bit with the same event.
  private static TwoNodes flippers(boolean owed) {
    return new TwoNodes(
        TwoNodes.BOTH_WAYS,
        List.of(),
        (node, bit) -> List.of(new Move<>("Flip", 1 - bit, List.of(), Move.FREE, owed)),
        message -> List.of());
  }

  private static boolean secondFlips(boolean owed, Fairness<?> fairness) {
    return Check.of(flippers(owed))
        .eventually("Back", bits -> bits.get(1) == 0)
        .fair(fairness)
        .run()
        .holds();
  }

  @Test
  void eachNodeCanBeFairOnItsOwn() {
    assertFalse(secondFlips(true, weak("Flip").each()));
    assertTrue(secondFlips(true, weak("Flip").eachNode()));
    assertTrue(secondFlips(true, weak().eachNode()));
  }

  @Test
  void anOptionalMoveIsFairOnlyIfADeclarationChoosesIt() {
    assertFalse(secondFlips(false, weak().eachNode()));
    assertTrue(secondFlips(false, weak("Flip").eachNode()));
  }

  @Test
  void aFaultyNetworkPassesOnTheEventsOfItsProtocol() {
    var sender =
        new TwoNodes(
            TwoNodes.BOTH_WAYS,
            List.of(),
            (node, sent) ->
                node == 0 && sent == 0
                    ? List.of(Move.owed("Send", 1, List.of(new Effect.Send<>(0, "m"))))
                    : List.of(),
            message -> List.of(Move.owed("Get", 1, List.of())));
    Function<Fault, Result<?, ?>> check =
        fault ->
            Check.of(Unreliable.of(sender, 1, fault))
                .leadsTo("Arrives", s -> s.get(0) == 1, s -> s.get(1) == 1)
                .fair(weak("gets", (String event) -> event.equals("Get")))
                .run();
    assertTrue(check.apply(Fault.DUPLICATION).holds());
    assertFalse(check.apply(Fault.LOSS).holds());
  }

  @Test
  void aStepThatChangesNothingNeitherEnablesNorSatisfiesACondition() {
    Function<Fairness<?>, Result<?, ?>> check =
        fairness ->
            machine(s ->
                    s == 0 ? List.of(step("Try", 0), step("Try", 1), step("Idle", 0)) : List.of())
                .inevitably("Done", s -> s == 1)
                .fair(fairness)
                .run();
    assertTrue(check.apply(weak("Try")).holds());
    assertFalse(check.apply(weak("Idle")).holds());
  }

  @Test
  void aLoopTakesBothEventsOfOneEdgeIfBothAreFair() {
    var result =
        machine(s -> List.of(step("Left", 1 - s), step("Right", 1 - s)))
            .eventually("Never", s -> false)
            .fair(weak("Left"), weak("Right"))
            .run();
    assertEquals(List.of("Left", "Right"), loop(result));
  }

  @Test
  void aLoopSatisfiesEachOfManyConditions() {
    var all = IntStream.range(0, 200).mapToObj(Spin::new).toList();
    var result =
        machine(s -> all.stream().map(it -> step(it, 1 - s)).toList())
            .eventually("Never", s -> false)
            .fair(weak(Spin.class).each(), strong(Spin.class).each(it -> it.wheel() / 2))
            .run();
    assertTrue(loop(result).containsAll(all));
  }

  /// Each rung is fair only once the rung above it is known not to be, so a check that needs one
  /// pass for each rung would not end in a test's time.
  @Test
  @Tag("exhaustive")
  void aLongChainOfStrongConditionsIsDecidedInOnePass() {
    int top = 30_000;
    var ladder =
        machine(s -> {
          var steps = new ArrayList<Step<Integer, Object>>();
          if (s < top) {
            steps.add(step(new Spin(s), s + 1));
            steps.add(step("Down", Math.max(0, s - 1)));
          }
          return steps;
        });
    assertTrue(
        ladder
            .threads(1)
            .inevitably("Top", s -> s == top)
            .fair(strong(Spin.class).each())
            .run()
            .holds());
  }

  @Test
  void aDeclarationThatMatchesNoStepIsReported() {
    var result = door().fair(Fairness.byDefault(), strong("Pas")).run();
    var warning =
        "the strong fairness of Pas as a whole matches no step that changes the state; the actions that do are Close, Open, Pass";
    var remedy =
        "in the counterexample to %s, \"Pass\" is enabled but not strongly fair; if it must happen, declare Fairness.strong(\"Pass\").each(), in fairness() of Assumes or with fair(...)"
            .formatted(result.violations().getFirst().property());
    assertEquals(List.of(warning, remedy), result.warnings());
    assertTrue(result.toString().contains("Warning: " + warning + ".\n"));
  }

  @Test
  void aFairnessKeyThatThrowsIsRefusedAndIsNoViolation() {
    var check = wheels().fair(weak(Spin.class).each(it -> 1 / (it.wheel() - 2)));
    var message =
        String.valueOf(assertThrows(InvalidProtocolException.class, check::run).getMessage());
    assertTrue(
        message.startsWith("the weak fairness of Spin for each key throws for the event Spin(2)"));
    assertThrows(IllegalStateException.class, () -> Fairness.none().each());
  }

  /// A counter that goes from 0 to 3, and stays there.
  private static Check<Integer, Object> counter() {
    return machine(s -> s < 3 ? List.of(step("Count", s + 1)) : List.of());
  }

  @Test
  void onceIsEnoughForInevitablyButNotForEventually() {
    assertTrue(counter().inevitably("One", s -> s == 1).run().holds());
    assertFalse(counter().eventually("One", s -> s == 1).run().holds());
    assertEquals(
        "✗ Four does not hold: it is false from the start, and at the end it stays false forever",
        counter().inevitably("Four", s -> s == 4).run().violations().getFirst().what());
  }

  @Test
  void aCounterexampleToEventuallyPointsToInevitablyIfTheGoalHasBecomeTrue() {
    var failure =
        assertThrows(AssertionError.class, counter().eventually("Two", s -> s == 2)::requireHolds);
    var message = String.valueOf(failure.getMessage());
    assertTrue(
        message.contains(
            "Two is true after step 2, but eventually means \"again and again\"; if once is enough, use inevitably"),
        message);
    for (var check :
        List.of(
            counter().eventually("Four", s -> s == 4),
            counter().eventually("Small", s -> s < 2),
            counter().eventuallyAlways("Two", s -> s == 2))) {
      assertFalse(check.run().toString().contains("inevitably"));
    }
  }

  @Test
  void aGoalCountsOnlyInOrAfterTheStateOfThePremise() {
    var result =
        counter().leadsTo("Reaches", List.of(1, 2, 3), (s, n) -> s == 2, Integer::equals).run();
    assertEquals(3, result.properties());
    assertEquals(
        List.of(
            "✗ Reaches(1) does not hold: its premise is true after step 2, but at the end its goal stays false forever"),
        result.violations().stream().map(Violation::what).toList());
  }

  @Test
  void aPremiseThatIsNeverTrueIsReported() {
    var result = counter().leadsTo("Empty", s -> s == 4, s -> false).run();
    assertTrue(result.holds());
    assertEquals(
        List.of("the premise of Empty is true in none of the states found"), result.warnings());
  }

  @Test
  void aPremiseThatThrowsIsAViolation() {
    var result = counter().leadsTo("Odd", s -> 1 / (s - 2) > 5, s -> false).run();
    assertEquals("Odd throws ArithmeticException", result.violations().getFirst().property());
    assertEquals(List.of("Odd"), result.undecided());
  }
}
