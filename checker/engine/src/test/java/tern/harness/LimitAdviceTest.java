package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Limits;
import tern.checker.engine.Step;

/// The advice in an [UnboundedException], and that it works when it is followed.
class LimitAdviceTest {
  private static final String LAST_RESORT = "use smaller constants, or Fuzz";

  record Point(int x, int y) {}

  /// A walk through a grid, whose levels are the diagonals.
  record Grid(int width, int height) implements StateMachine<Point, String> {
    @Override
    public Point initial() {
      return new Point(0, 0);
    }

    @Override
    public List<Step<Point, String>> steps(Point at) {
      var steps = new ArrayList<Step<Point, String>>();
      if (at.x + 1 < width) {
        steps.add(new Step<>("Right", new Point(at.x + 1, at.y)));
      }
      if (at.y + 1 < height) {
        steps.add(new Step<>("Up", new Point(at.x, at.y + 1)));
      }
      return steps;
    }
  }

  private static List<String> lines(Check<?, ?> check) {
    var error = assertThrows(UnboundedException.class, check::run);
    return String.valueOf(error.getMessage()).lines().toList();
  }

  private static String remedies(Check<?, ?> check) {
    return lines(check).getFirst().split("; ", 2)[1];
  }

  @Test
  void theValueThatKeepsGrowingIsNamed() {
    var endless = new Grid(4, Integer.MAX_VALUE);
    assertEquals(
        "bound y, which keeps growing, with a guard or bound(...)",
        remedies(Check.of(endless).maxStates(99)));
  }

  @Test
  void theFiguresShowTheLevelsAndTheFields() {
    assertEquals(
        List.of(
            "The search reached depth 10.",
            "States in its last levels: 7 (x1.17), 8 (x1.14), 9 (x1.13), 10 (x1.11)"),
        lines(Check.of(new Grid(40, 40)).maxStates(60)).subList(1, 3));
    var fields = lines(Check.of(new Grid(3, 40)).maxStates(60)).getLast();
    assertTrue(fields.matches("Most distinct values in 6. sampled states: y 2., x 3"), fields);
  }

  @Test
  void aValueThatEndsBeyondTheSearchIsNotToBeBounded() {
    assertEquals(LAST_RESORT, remedies(Check.of(new Grid(40, 40)).maxStates(60)));
  }

  @Test
  void aValueWithinABoundIsNotToBeBoundedAgain() {
    var check = Check.of(new Grid(4, Integer.MAX_VALUE)).bound(it -> it.y < 50);
    assertEquals(LAST_RESORT, remedies(check.maxStates(99)));
  }

  @Test
  void theLimitThatIsAdvisedForShrinkingLevelsSuffices() {
    var advice = remedies(Check.of(new Grid(30, 30)).maxStates(600));
    assertTrue(advice.startsWith("the levels are shrinking, so maxStates("), advice);
    int limit = Integer.parseInt(advice.replaceAll("\\D", ""));
    assertTrue(limit < 3 * 900, advice);
    assertEquals(900, Check.of(new Grid(30, 30)).maxStates(limit).run().states());
  }

  @Test
  void ignoredMessagesAreToBeDropped() {
    ActorSystem<String> system =
        actors -> {
          var messages = IntStream.range(0, 9).mapToObj(String::valueOf).toList();
          actors.add("s", Scripted.sender(messages));
          var receiver = actors.add("r", new Scripted<>(0, (n, message, me) -> n));
          actors.always("Zero", it -> it.state(receiver) == 0);
        };
    assertEquals(
        "call dropStaleMessages(), since many messages are ignored",
        remedies(Check.of(system).maxStates(99)));
    assertTrue(Check.of(system).dropStaleMessages().maxStates(99).run().holds());

    var readsMessages = Check.of(system).always("Few", it -> it.inFlight() < 10);
    assertEquals(LAST_RESORT, remedies(readsMessages.maxStates(99)));
  }

  @Test
  void symmetryIsCertainOnlyIfItIsDeclared() {
    var counter = Scripted.counter(3, (n, message, me) -> n);
    ActorSystem<String> declared = actors -> actors.addSymmetric("c", 5, counter);
    assertEquals(
        "call symmetry(), since the members of c are interchangeable",
        remedies(Check.of(declared).maxStates(99)));
    assertTrue(Check.of(declared).symmetry().maxStates(99).run().holds());

    ActorSystem<String> undeclared = actors -> actors.add("c", 5, counter);
    assertEquals(
        "if the members of c are interchangeable, add them with addSymmetric, and call symmetry(); or "
            + LAST_RESORT,
        remedies(Check.of(undeclared).maxStates(99)));
  }

  @Test
  void actorsThatStartInDifferentStatesGetNoAdviceOnSymmetry() {
    class Numbered implements Actor<Integer, String> {
      @Override
      public Integer start(Context<String> me) {
        return me.self().node();
      }

      @Override
      public Integer receive(Integer count, Address from, String message, Context<String> me) {
        return me.ignore();
      }

      @Override
      public void steps(Integer count, Steps<Integer, String> steps) {
        steps.add("Count", me -> (count + 1) % 5);
      }
    }
    ActorSystem<String> system = actors -> actors.add("c", 5, new Numbered());
    assertEquals(LAST_RESORT, remedies(Check.of(system).maxStates(99)));
  }

  @Test
  void theAdviceAppearsAtTheLimitOfTheHeap() {
    var tiny = new Limits(Limits.MAX_STATES, Duration.ofMinutes(1), /* heap= */ 1);
    var first = lines(Check.of(new Grid(4, Integer.MAX_VALUE)).within(tiny)).getFirst();
    assertTrue(first.contains("the heap's limit") && first.contains("; bound y, "), first);
  }

  @Test
  void aProtocolThatFailsBeyondTheLimitStillReportsTheLimit() {
    var machine = new Machine<>(0, n -> Machine.go(Objects.checkIndex(n, 120) + 1));
    assertTrue(lines(Check.of(machine).maxStates(99)).getFirst().contains("limit of 99 states"));
  }
}
