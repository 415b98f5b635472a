package tern.checker.conform;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.harness.Check;
import tern.harness.Copy;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Tests kernels of another grain than their spec, in which a coordinator collects votes. All tests
/// with one configuration share a TLC.
@Tag("exhaustive")
final class RefinesTest {
  private static final String MODULE =
      """
      ---- MODULE Poll ----
      EXTENDS Naturals, FiniteSets
      VARIABLES votes, decided
      Init == votes = {} /\\ decided = FALSE
      Vote == \\E v \\in 1..3 : ~decided /\\ v \\notin votes /\\ votes' = votes \\cup {v} /\\ decided' = FALSE
      Decide == /\\ ~decided
                /\\ \\E v \\in votes : v > 0 /\\ votes # {v}
                /\\ decided' = TRUE /\\ UNCHANGED votes
      Next == Vote \\/ Decide
      Spec == Init /\\ [][Next]_<<votes, decided>>
      NotAll == Cardinality(votes) < 3
      NotThree == 3 \\notin votes
      ====
      """;

  @TempDir private static Path directory;
  private static Path module;

  record State(Set<Integer> votes, boolean decided) {}

  record Vote(int voter) {}

  /// The ways in which a kernel departs from the spec.
  enum Style {
    EXACT,
    /// Decides in the step that completes the quorum.
    FUSED,
    /// May take two votes in one step.
    BATCHED,
    /// Drops the votes once it has decided.
    FORGETFUL,
    /// Decides after one vote.
    EAGER,
    /// Never decides.
    IDLE
  }

  record Kernel(Style style, List<Property<State>> properties)
      implements StateMachine<State, Object> {
    Kernel(Style style) {
      this(style, List.of());
    }

    @Override
    public State initial() {
      return new State(Set.of(), false);
    }

    @Override
    public List<Step<State, Object>> steps(State now) {
      var steps = new ArrayList<Step<State, Object>>();
      if (now.decided) {
        return steps;
      }
      for (int voter = 1; voter <= 3; voter++) {
        var votes = Copy.with(now.votes, voter);
        if (!votes.equals(now.votes)) {
          steps.add(
              new Step<>(
                  new Vote(voter), new State(votes, style == Style.FUSED && votes.size() == 2)));
        }
      }
      if (style == Style.BATCHED && now.votes.isEmpty()) {
        steps.add(new Step<>("Batch", new State(Set.of(1, 2), false)));
      }
      if (style != Style.IDLE && now.votes.size() >= (style == Style.EAGER ? 1 : 2)) {
        steps.add(
            new Step<>("Decide", new State(style == Style.FORGETFUL ? Set.of() : now.votes, true)));
      }
      return steps;
    }
  }

  @BeforeAll
  static void writeSpec() throws IOException {
    module = Files.writeString(directory.resolve("Poll.tla"), MODULE);
  }

  private static Refines<State, Object> refines(Style style) {
    return Refines.of(new Kernel(style), module);
  }

  /// Returns the failure of both the fuzzer and the complete search, without its last lines.
  private static List<String> failures(Refines<?, ?> test) {
    return Stream.<Executable>of(() -> test.fuzz(2_000, 1), test::require)
        .map(it -> Failures.text(assertThrows(AssertionError.class, it)))
        .map(it -> it.replaceAll("(?s)\n(Again: |To step through).*", ""))
        .toList();
  }

  private static void assertFails(Refines<?, ?> test, String... parts) {
    for (var failure : failures(test)) {
      Stream.of(parts).forEach(it -> assertTrue(failure.contains(it), failure));
    }
  }

  @Test
  void aPassSaysWhichActionsItHasJoinedAndWhatIsHidden() {
    assertEquals(List.of("Vote + Decide"), refines(Style.FUSED).require().sequences());
    assertEquals(List.of("Vote + Vote"), refines(Style.BATCHED).fuzz(2_000, 1).sequences());

    var forgetful = refines(Style.FORGETFUL).variables(it -> Map.of("decided", it.decided));
    assertEquals(
        new Refines.Result(16, List.of("votes"), List.of("Vote + Vote + Decide"), List.of()),
        forgetful.require());
  }

  @Test
  void aPartMayBeHiddenInSomeStatesOnly() {
    var test = refines(Style.FORGETFUL);
    var partly =
        test.variables(
            it -> Map.of("decided", it.decided, "votes", it.decided ? Refines.ANY : it.votes));

    assertEquals(List.of(), partly.require().sequences());
    assertFails(test, "Step 3, Decide, is not explained");
  }

  @Test
  void aFailureShowsTheStepsTheNearestStateAndTheFalseConjunct() {
    assertEquals(
        """
        Step 2, Decide, is not explained by up to 3 steps of Poll.tla
           1  Vote(1)
                = Vote with v = 1
           2  Decide
                nearest: no step of the spec
          decided is FALSE in the spec, and TRUE in the class
          Decide is disabled: Poll.tla:7  votes # {v}  is false for v = 1 in votes, where votes = {1}, {v} = {1}\
        """,
        failures(refines(Style.EAGER)).getLast().lines().limit(7).collect(joining("\n")));
    assertFails(refines(Style.EAGER), "Step 2, Decide, is not explained");
    assertFails(refines(Style.FUSED).steps(1), "is not explained by up to 1 step of");
  }

  @Test
  void anActionThatExplainsNothingMustBeSkipped() {
    assertFails(
        refines(Style.IDLE),
        "Not decided: the checked steps never needed Decide",
        ".skip(\"Decide\")");
    assertEquals(List.of(), refines(Style.IDLE).skip("Decide").require().notes());
    assertThrows(InvalidProtocolException.class, refines(Style.IDLE).skip("Decides")::require);
  }

  @Test
  void thePropertiesOfBothSidesMustHold() throws IOException {
    var open = Property.<State>always("Open", it -> !it.decided);
    var own = Refines.of(new Kernel(Style.EXACT, List.of(open)), module);
    var config =
        Files.writeString(directory.resolve("Few.cfg"), "SPECIFICATION Spec INVARIANT NotAll");
    var ofSpec = refines(Style.EXACT).config(config);

    assertFails(own, "Violated: Open");
    assertFails(
        ofSpec,
        "NotAll does not hold in Poll.tla, in a behaviour that explains step 3",
        "Poll.tla:11");
    assertEquals(16, own.skip("Open").require().steps());
  }

  @Test
  void aPathEndsAtAConstraint() throws IOException {
    var config =
        Files.writeString(directory.resolve("Two.cfg"), "SPECIFICATION Spec CONSTRAINT NotThree");

    assertEquals(
        List.of("nothing was checked after the 4 steps that left the spec's constraints"),
        refines(Style.EXACT).config(config).require().notes());
  }

  /// Flips a switch forever. Its spec allows four or `flips` flips: 9 stands for any number, and 5
  /// causes an error.
  record Flicker(int flips) implements StateMachine<Boolean, String> {
    @Override
    public Boolean initial() {
      return false;
    }

    @Override
    public List<Step<Boolean, String>> steps(Boolean on) {
      return List.of(new Step<>("Flip", !on));
    }
  }

  private static Path fuse() throws IOException {
    return Files.writeString(
        directory.resolve("Fuse.tla"),
        """
        ---- MODULE Fuse ----
        EXTENDS Naturals
        CONSTANT flips
        VARIABLES on, left
        Init == on = FALSE /\\ left \\in {4, flips}
        Flip == left # 0 /\\ on' = ~on /\\ left' = IF left = 9 THEN 9 ELSE (4 \\div (5 - left)) * 0 + left - 1
        Spec == Init /\\ [][Flip]_<<on, left>>
        ====
        """);
  }

  private static Refines<Boolean, String> flicker(int flips) throws IOException {
    return Refines.of(new Flicker(flips), fuse()).variables(it -> Map.of("on", it));
  }

  @Test
  void aWalkCarriesItsWitnessThroughAStateThatItKnows() throws IOException {
    assertFails(flicker(4), "Step 5, Flip, is not explained");
  }

  @Test
  void aReplacedWitnessLeavesTheCompleteSearchUndecided() throws IOException {
    var endless = flicker(9);

    assertEquals(100, endless.fuzz(100, 1).steps());
    var message = Failures.text(assertThrows(AssertionError.class, endless::require));
    assertTrue(message.startsWith("Not decided: ") && message.contains("map left,"), message);
  }

  @Test
  void anErrorOfTheSpecIsShownWithItsSteps() throws IOException {
    assertFails(flicker(5), "TLC cannot evaluate Fuse.tla where it would explain step", "\\div");
  }

  @Test
  void aMappingThatDoesNotFitIsRefused() {
    Function<Object, String> refusal =
        variables ->
            Failures.text(
                assertThrows(
                    IllegalArgumentException.class,
                    refines(Style.EXACT).variables(_ -> variables)::require));

    assertTrue(
        refusal
            .apply(Map.of("votes", Set.of(Refines.ANY)))
            .startsWith("votes has Refines.ANY in a set"));
    assertTrue(
        refusal
            .apply(Map.of("votes", Map.of(Refines.ANY, 1)))
            .startsWith("votes has Refines.ANY in a key"));
    assertTrue(refusal.apply(Map.of("vote", 1)).startsWith("the spec has no variable vote;"));
    assertTrue(refusal.apply(Map.of()).startsWith("the mapping has no variable"));
  }

  private static SameGraph<State, Object> sameGraph(Kernel kernel) {
    return SameGraph.of(kernel, module)
        .variables(it -> io.vavr.collection.HashMap.of("votes", it.votes, "decided", it.decided))
        .actions(it -> new ActionCall(it instanceof Vote ? "Vote" : "Decide", List.of()));
  }

  @Test
  void sameGraphShowsEachChoiceAndJavaEventAndTheFalseConjunct() {
    var error = assertThrows(AssertionError.class, sameGraph(new Kernel(Style.EAGER))::require);

    assertEquals(
        """
           1  Vote
                with v = 1
                in Java: Vote(1)
        Then only the class allows Decide.
          Poll.tla:7  votes # {v}  is false for v = 1 in votes, where votes = {1}, {v} = {1}\
        """,
        Failures.trace(error).lines().skip(1).limit(5).collect(joining("\n")));
    assertFalse(String.valueOf(error.getMessage()).contains("Vote"), error.getMessage());
  }

  @Test
  void sameGraphReplaysTheFileThatAFailedCheckHasSaved() {
    var kernel = new Kernel(Style.EXACT, List.of(Property.always("Open", it -> !it.decided)));
    var message = Failures.text(assertThrows(AssertionError.class, Check.of(kernel)::requireHolds));
    var file =
        Path.of(
            message
                .substring(message.indexOf("tern page ") + "tern page ".length())
                .replace("'", ""));

    assertEquals(
        new SameGraph.Replayed(4, List.of(), List.of("Open"), ""), sameGraph(kernel).replay(file));
    var error =
        assertThrows(AssertionError.class, () -> sameGraph(new Kernel(Style.EAGER)).replay(file));
    assertTrue(
        Failures.text(error).startsWith("Step 2, Decide, is allowed only by the class"),
        error::toString);
  }
}
