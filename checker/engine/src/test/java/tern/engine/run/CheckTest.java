package tern.engine.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;
import static tern.harness.Property.sometimes;
import static tern.harness.Transcripts.assertTranscript;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.explore.Limits;
import tern.engine.system.Question;
import tern.harness.Check;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.UnboundedException;
import tern.harness.Verdict;

class CheckTest {
  /// A state machine whose successors come from a function. Each event is named after its target
  /// state.
  private record Steps<S>(S initial, Function<S, List<S>> next) implements StateMachine<S, String> {
    @Override
    public List<Step<S, String>> steps(S state) {
      return next.apply(state).stream().map(to -> new Step<>("Go(" + to + ")", to)).toList();
    }
  }

  /// A state machine that counts up to 9 from any of several initial values.
  private record Count(List<Integer> initialStates) implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return initialStates.getFirst();
    }

    @Override
    public List<Step<Integer, String>> steps(Integer state) {
      return state == 9 ? List.of() : List.of(new Step<>("Add", state + 1));
    }
  }

  private static <S> String text(Steps<S> machine, Property<S> property) {
    return Check.of(machine, property).run().toString();
  }

  /// A system in which a switch sends one message that turns a lamp on.
  private record Lamp() implements NodeSystem<List<Boolean>, Boolean, String, String> {
    @Override
    public List<Boolean> nodes() {
      return List.of(false, false);
    }

    @Override
    public String name(int node) {
      return List.of("switch", "lamp").get(node);
    }

    @Override
    public List<Link> links() {
      return List.of(new Link(0, 1));
    }

    @Override
    public List<Integer> purse() {
      return List.of();
    }

    @Override
    public List<Move<Boolean, String, String>> moves(int node, Boolean pressed) {
      return node == 0 && !pressed
          ? List.of(Move.owed("Press", true, List.of(new Effect.Send<>(0, "on"))))
          : List.of();
    }

    @Override
    public List<Move<Boolean, String, String>> receive(
        int link, Boolean lit, String message, int place) {
      return List.of(Move.owed("Light", true, List.of()));
    }

    @Override
    public String action(String event) {
      return event;
    }

    @Override
    public List<Boolean> state(List<Boolean> nodes, List<List<String>> links, List<Integer> purse) {
      return List.copyOf(nodes);
    }
  }

  @Test
  void aCounterexampleIsADiagramOfNodesAndMessages() {
    assertTranscript(
        "counterexample", Check.of(new Lamp(), always("Dark", nodes -> !nodes.get(1))).run());
  }

  @Test
  void questionsAreReportedAfterProperties() {
    var staysDark =
        new Question.OfSteps<List<Boolean>, Boolean>(
            new Question.View<>(on -> on, _ -> true),
            (before, after) -> after.get(1).equals(false));
    List<Question<List<Boolean>, Boolean>> questions =
        List.of(
            new Question<>("AllOff", Question.Kind.INVARIANT, new Question.OfNode<>(on -> !on)),
            new Question<>("SomeOn", Question.Kind.REACH, new Question.OfNode<>(on -> on)),
            new Question<>("Never", Question.Kind.REACH, new Question.OfNode<>(_ -> false)),
            new Question<>("StaysDark", Question.Kind.STEP, staysDark));
    var result =
        Check.of(
                new Lamp(),
                questions,
                eventually("Lit", nodes -> nodes.get(1)),
                always("Dark", nodes -> !nodes.get(1)))
            .run();
    assertEquals(6, result.properties());
    assertEquals(
        List.of("Dark 2", "AllOff 1", "Never 0", "StaysDark 2"),
        result.violations().stream().map(it -> it.property() + " " + it.path().length()).toList());
  }

  @Test
  void anUnreachableGoalIsReported() {
    var counter = new Steps<>(0, n -> n < 3 ? List.of(n + 1) : List.of());
    assertTrue(Check.of(counter, sometimes("Three", n -> n == 3)).run().requireHolds().holds());
    assertEquals(
        "✗ Four is not reachable: 4 states, complete\n\n4 states, 3 steps, depth 4: 1 violated",
        text(counter, sometimes("Four", n -> n == 4)));
  }

  @Test
  void aLivenessViolationIsALoopOrATerminalState() {
    var clock = new Steps<>(0, n -> List.of((n + 1) % 3));
    assertTrue(Check.of(clock, eventually("Two", n -> n == 2)).run().holds());
    assertTranscript("liveness-loop", text(clock, eventually("Three", n -> n == 3)));
    var fork = new Steps<>(0, n -> n == 0 ? List.of(1, 2) : List.of());
    assertTranscript("liveness-end", text(fork, eventually("Two", n -> n == 2)));
  }

  @Test
  void anAssertionErrorBeginsWithTheVerdictAndHasTheDiagramAsItsCause() {
    var result = Check.of(new Lamp(), always("Dark", nodes -> !nodes.get(1))).run();
    var error = assertThrows(AssertionError.class, result::requireHolds);
    var violation = result.violations().getFirst();
    assertEquals(
        List.of(
            "Violated: Dark",
            violation.what(),
            new ResultText<>(result).summary(),
            "To step through the trace in a browser: tern page FILE"),
        String.valueOf(error.getMessage())
            .replaceFirst("(?<=tern page ).*Lamp-.*", "FILE")
            .lines()
            .toList());
    assertEquals("\n" + violation.text(), requireNonNull(error.getCause()).getMessage());
  }

  @Test
  void anUnboundedProtocolThrows() {
    var check = Check.of(new Steps<>(0, n -> List.of(n + 1)));
    var limits = new Limits(100, Duration.ofSeconds(9));
    var error = assertThrows(UnboundedException.class, () -> check.within(limits).run());
    assertTrue(
        String.valueOf(error.getMessage()).contains("If the state has no bound"), error.toString());
  }

  @Test
  void aViolationIsReportedEvenIfTheProtocolIsUnbounded() {
    var small = Property.<Integer>always("Small", n -> n < 2);
    var check = Check.of(new Steps<>(0, n -> List.of(n + 1)), small);
    var result = check.within(new Limits(100, Duration.ofSeconds(9))).run();
    assertEquals("✗ Small does not hold after 2 steps", result.violations().getFirst().what());
    assertTrue(result.toString().endsWith(", incomplete: 1 violated"), result.toString());
  }

  @Test
  void anIncompleteSearchNamesThePropertiesThatItLeavesUndecided() {
    var check =
        Check.of(
            new Steps<>(0, n -> List.of(n + 1)),
            always("Small", n -> n < 2),
            always("Finite", n -> n < 999),
            sometimes("Five", n -> n == 5),
            sometimes("Large", n -> n == 999),
            eventually("Zero", n -> n == 0));
    var result = check.within(new Limits(100, Duration.ofSeconds(9))).run();
    assertEquals(List.of("Finite", "Large", "Zero"), result.undecided());
    assertEquals("", result.fairness());
  }

  @Test
  void aLivenessPropertyThatHoldsNamesItsFairness() {
    assertTranscript(
        "liveness-holds", Check.of(new Lamp(), eventually("Lit", nodes -> nodes.get(1))).run());
  }

  @Test
  void aCheckWithoutPropertiesDoesNotPass() {
    var result = Check.of(new Steps<>(0, _ -> List.of(1))).run();
    assertEquals(Verdict.NOT_DECIDED, result.verdict());
    var error = assertThrows(AssertionError.class, result::requireHolds);
    assertTrue(String.valueOf(error.getMessage()).contains("no property was checked"));
  }

  @Test
  void valuesComparedByIdentityAreRefused() {
    var machine = new Steps<>(0, _ -> List.of(1));
    assertTrue(Check.of(machine).skip("no-property").run().holds());
    var fresh = new Steps<Object>("begin", _ -> List.of(new Object()));
    var error = assertThrows(IllegalArgumentException.class, () -> Check.of(fresh));
    assertEquals(
        "Steps returns a state, message or event that is compared by identity, in the initial state;"
            + " use records and lists, not arrays or classes without equals and hashCode",
        error.getMessage());
  }

  @Test
  void aCheckIsDeterministic() {
    var texts = new ArrayList<String>();
    for (int i = 0; i < 2; i++) {
      texts.add(Check.of(new Lamp(), always("Dark", nodes -> !nodes.get(1))).run().toString());
    }
    assertEquals(texts.get(0), texts.get(1));
  }

  @Test
  void aTraceBeginsInTheNearestInitialState() {
    var result = Check.of(new Count(List.of(2, 5, 5)), always("Small", it -> it < 7)).run();
    assertEquals(8, result.graph().size());
    assertEquals(2, result.graph().starts());
    assertEquals(5, result.violations().getFirst().path().initial());
    assertEquals(2, result.violations().getFirst().path().length());
  }
}
