package tern.engine.trace;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Fuzz;

/// The diagram of a trace to an exception ends with the step that threw.
class ThrowingStepTest {
  /// Divides by each number that it receives, and has one step of its own.
  private record Divider(int sent, Function<Actor.Context<Integer>, Integer> own)
      implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      me.send(me.self(), sent);
      return 0;
    }

    @Override
    public Integer receive(Integer n, Address from, Integer divisor, Context<Integer> me) {
      return 6 / divisor;
    }

    @Override
    public void steps(Integer n, Steps<Integer, Integer> steps) {
      steps.add("Rest", me -> n);
      steps.add("Work", own);
    }
  }

  private static ActorSystem<Integer> system(Divider divider) {
    return actors -> {
      actors.add("a", divider);
      actors.budget("tries", 1);
    };
  }

  private static void assertEndsWith(String step, Divider divider) {
    var fuzz = Fuzz.of(system(divider)).seed(1).events(20);
    for (var result : new Object[] {Check.of(system(divider)).run(), fuzz.run(), fuzz.replay()}) {
      assertTrue(result.toString().contains(step + "\n"), result::toString);
      assertTrue(result.toString().contains("• throws "), result::toString);
    }
  }

  @Test
  void aDeliveryThatThrowsIsDrawn() {
    assertEndsWith("a receives 0 from a", new Divider(0, me -> 0));
  }

  @Test
  void anActorsOwnStepThatThrowsIsDrawn() {
    assertEndsWith("a: Work", new Divider(1, me -> Integer.parseInt("")));
  }

  @Test
  void aStepThatThrowsAfterSpendingIsDrawn() {
    Function<Actor.Context<Integer>, Integer> own =
        me -> {
          me.spend("tries");
          return Integer.parseInt("");
        };
    assertEndsWith("a: Work", new Divider(1, own));
  }

  @Test
  void theDiagramOfAnotherViolationOfTheSameStateOmitsTheThrowingStep() {
    var result = Check.of(system(new Divider(0, me -> 0))).always("Never", world -> false).run();
    assertFalse(result.violations().getLast().text().contains("throws"));
  }
}
