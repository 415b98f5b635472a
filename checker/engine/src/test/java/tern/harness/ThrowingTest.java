package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Machine.go;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;
import static tern.harness.Property.sometimes;

import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Effect;
import tern.checker.engine.Move;
import tern.checker.engine.Step;
import tern.engine.system.Question;

/// Tests that an exception in a user's step or property is a violation, and hides no other.
class ThrowingTest {
  private static final class Broken {
    static final int VALUE = Integer.parseInt("none");
  }

  /// Returns a machine that either counts up to 3, or goes to -1 and there calls `next`.
  private static Machine<Integer> forking(IntSupplier next) {
    return new Machine<>(
        0,
        n ->
            switch (n) {
              case 0 -> List.of(new Step<>("Down", -1), new Step<>("Go", 1));
              case -1 -> go(next.getAsInt());
              case 3 -> List.of();
              default -> go(n + 1);
            });
  }

  private static List<String> found(Check<?, ?> check) {
    return check.run().violations().stream()
        .map(it -> it.property().replaceAll(":\\d+", "") + ": " + it.path())
        .toList();
  }

  private static int fail() {
    throw new AssertionError("lost\nupdate");
  }

  private static int deep(int depth) {
    return depth < 0 ? 0 : deep(depth + 1) + 1;
  }

  @Test
  void anExceptionOrErrorInAStepIsReportedBesideViolatedProperties() {
    Property<Integer> small = always("Small", n -> n < 3);
    assertEquals(
        List.of("throws NumberFormatException: Down", "Small: Go, Go, Go"),
        found(Check.of(forking(() -> Integer.parseInt("")), small)));
    assertEquals(
        List.of("throws StackOverflowError: Down", "Small: Go, Go, Go"),
        found(Check.of(forking(() -> deep(0)), small)));
    assertEquals(
        List.of("throws ExceptionInInitializerError: Down", "Small: Go, Go, Go"),
        found(Check.of(forking(() -> Broken.VALUE), small)));
  }

  @Test
  void theReportOfAnExceptionHasItsStepsMessageAndPlace() {
    var result =
        Check.of(
                forking(ThrowingTest::fail),
                sometimes("Three", n -> n == 3),
                sometimes("Four", n -> n == 4),
                eventually("Ends", n -> n == 3))
            .run();
    assertEquals(List.of("Four", "Ends"), result.undecided());
    var what = result.violations().getFirst().what();
    assertTrue(what.startsWith("✗ the protocol throws after 1 step: AssertionError: lost"), what);
    assertTrue(what.matches(".*update, at ThrowingTest.java:\\d+"), what);
    assertTrue(result.toString().endsWith(": 1 violated; not decided: Four, Ends"));
    var error = assertThrows(AssertionError.class, result::requireHolds);
    assertEquals("lost\nupdate", error.getSuppressed()[0].getMessage());
  }

  @Test
  void anInvariantThatFailsAnAssertionIsNotCalledUndecided() {
    var counter = new Machine<Integer>(0, n -> List.of(new Step<>("Go", 1)));
    var result =
        Check.of(
                counter,
                Property.always("Asserts", n -> n == 0 || fail() > 0),
                Property.always("Crashes", n -> n == 0 || Integer.parseInt("") > 0),
                sometimes("Goal", n -> n == 1 && fail() > 0))
            .run();
    var text = result.toString();
    assertTrue(text.contains("✗ Asserts throws after 1 step: AssertionError: lost"), text);
    assertTrue(text.endsWith(": 3 violated; not decided: Crashes, Goal"), text);
  }

  @Test
  void aStepThatThrowsDoesNotHideALivenessViolation() {
    assertEquals(
        List.of("throws AssertionError: Down", "Zero: Go, Go, Go"),
        found(Check.of(forking(ThrowingTest::fail), eventually("Zero", n -> n == 0))));
  }

  @Test
  void twoPlacesThatThrowAreTwoViolations() {
    var machine =
        new Machine<Integer>(
            0,
            n ->
                switch (n) {
                  case 0 -> List.of(new Step<>("A", 1), new Step<>("B", 2), new Step<>("C", 3));
                  case 3 -> throw new AssertionError("data is lost");
                  default -> throw new AssertionError("harmless " + n);
                });
    assertEquals(
        List.of("throws AssertionError: A", "throws AssertionError at ThrowingTest.java: C"),
        found(Check.of(machine)));
  }

  @Test
  void aPropertyThatThrowsIsAViolationOfItsOwn() {
    var check =
        Check.of(
            forking(() -> -1),
            List.of(
                new Question<>(
                    "Node",
                    Question.Kind.INVARIANT,
                    new Question.OfNode<>(n -> n != 2 || fail() > 0))),
            always("Quotient", n -> 6 / (n - 1) != 3),
            sometimes("Goal", n -> n == 2 && fail() > 0),
            eventually("Ends", n -> n < 2 || fail() > 0));
    assertEquals(
        List.of(
            "Quotient throws ArithmeticException: Go",
            "Node throws AssertionError: Go, Go",
            "Goal throws AssertionError: Go, Go",
            "Ends throws AssertionError: Go, Go",
            "Quotient: Go, Go, Go"),
        found(check));
    assertEquals(List.of("Goal", "Ends", "Node"), check.run().undecided());
  }

  @Test
  void aViewThatThrowsIsAViolation() {
    var view = new Question.View<Integer, Boolean>(n -> n == 2 ? fail() : n, _ -> true);
    var question =
        new Question<Integer, Integer>(
            "View", Question.Kind.INVARIANT, new Question.OfNodes<>(view));
    assertEquals(
        List.of("throws AssertionError: Go, Go"),
        found(Check.of(forking(() -> -1), List.of(question), eventually("Ends", _ -> true))));
  }

  @Test
  void aStepThatThrowsDoesNotHideTheOtherStepsOfItsState() {
    var system =
        new TwoNodes(
            TwoNodes.BOTH_WAYS,
            List.of(),
            (node, value) ->
                node == 1 || value == 2
                    ? List.of()
                    : List.of(
                        Move.owed("Send", value + 1, List.of(new Effect.Send<>(0, "bad"))),
                        Move.owed("Tell", value, List.of(new Effect.Tell<>(1, "no number")))),
            _ -> List.of(Move.owed("Receive", fail(), List.of())));
    assertEquals(
        List.of(
            "throws ClassCastException: no step",
            "throws AssertionError: Send",
            "Once: Send, Send"),
        found(Check.of(system, always("Once", nodes -> nodes.getFirst() < 2))));
  }

  @Test
  void aFullHeapIsNoViolation() {
    var machine =
        forking(() -> {
          throw new OutOfMemoryError();
        });
    assertThrows(OutOfMemoryError.class, () -> Check.of(machine).run());
  }
}
