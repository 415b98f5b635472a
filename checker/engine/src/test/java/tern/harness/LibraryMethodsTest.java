package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.engine.report.Paper;

/// Tests stable methods that users call, but Tern's commands and examples do not.
final class LibraryMethodsTest {
  enum Action {
    TOGGLE,
    LEAVE
  }

  /// Toggles between 0 and 1, and may leave for 2 from 1.
  record Door() implements StateMachine<Integer, Action> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, Action>> steps(Integer state) {
      return switch (state) {
        case 0 -> List.of(new Step<>(Action.TOGGLE, 1));
        case 1 -> List.of(new Step<>(Action.TOGGLE, 0), new Step<>(Action.LEAVE, 2));
        default -> List.of();
      };
    }
  }

  /// Sends its messages to the actor `c`, and counts those that it receives.
  record Peer(List<String> messages) implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      messages.forEach(it -> me.send(me.address("c"), it));
      return 0;
    }

    @Override
    public Integer receive(Integer count, Address from, String message, Context<String> me) {
      return count + 1;
    }
  }

  record Peers(int losses) implements ActorSystem<String> {
    @Override
    public void define(Actors<String> system) {
      var a = system.add("a", new Peer(List.of("y", "x"))).address();
      var b = system.add("b", new Peer(List.of("z"))).address();
      var c = system.add("c", new Peer(List.of()));
      system.ordered().loses(losses);
      system.sometimes(
          "InOrder",
          it -> it.inFlight() == 3 && it.messages(a, c.address()).equals(List.of("y", "x")));
      system.always("NoneToB", it -> it.messages(a, b).isEmpty());
      system.leadsTo("AllArrive", it -> it.state(c) == 1, it -> it.state(c) == 3);
    }
  }

  private static boolean leaves(Fairness<?>... fairness) {
    return Check.of(new Door())
        .eventually("Left", it -> it == 2)
        .fair(fairness)
        .run()
        .violations()
        .isEmpty();
  }

  @Test
  void onlyStrongFairnessTakesAStepThatIsEnabledNowAndThen() {
    assertFalse(leaves(Fairness.weak().each()));
    assertTrue(leaves(Fairness.strong().each()));
    assertFalse(leaves(Fairness.weak(), Fairness.strong(Action.TOGGLE)));
    assertTrue(leaves(Fairness.weak(), Fairness.strong(Action.LEAVE)));
  }

  @Test
  void actorsDeclareLeadsToAndReadOneChannel() {
    Check.of(new Peers(0)).requireHolds();
    var violations = Check.of(new Peers(1)).run().violations();
    assertEquals(List.of("AllArrive"), violations.stream().map(it -> it.property()).toList());
  }

  @Test
  void aViolationDrawsOnTheGivenPaper() {
    for (boolean colour : List.of(false, true)) {
      var text = Check.of(new Peers(1)).run().violations().getFirst().text(new Paper(80, colour));
      assertEquals(colour, text.contains("\033["), text);
    }
  }

  @Test
  void aCursorKnowsTheStatesOutsideTheBound() {
    var graph = Check.of(new Door()).bound(it -> it < 2).run().graph();
    var cursor = graph.cursor();
    assertEquals(3, graph.size());
    for (int state = 0; state < graph.size(); state++) {
      cursor.go(state);
      cursor.forEachStep((event, owed, successor) -> {});
      assertEquals(cursor.state() == 2, cursor.isOutside());
    }
  }

  @Test
  void aCopyWithoutAKeyIsUnmodifiable() {
    var copy = Copy.without(Map.of("a", 1, "b", 2), "a");
    assertEquals(Map.of("b", 2), copy);
    assertThrows(UnsupportedOperationException.class, copy::clear);
  }
}
