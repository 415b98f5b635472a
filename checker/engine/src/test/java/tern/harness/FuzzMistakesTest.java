package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;
import static tern.harness.Property.sometimes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.text.Plain;

/// Fuzzes protocols whose own code throws, breaks the harness's rules, or has hostile text.
class FuzzMistakesTest {
  /// Node 0 counts to 50, with the given move from each number. Node 1 receives any text but an
  /// empty one.
  private record Counter(
      IntFunction<Move<Integer, String, String>> move, UnaryOperator<Integer> view)
      implements NodeSystem<Integer, Integer, String, String> {
    Counter(IntFunction<Move<Integer, String, String>> move) {
      this(move, it -> it);
    }

    @Override
    public List<Integer> nodes() {
      return List.of(0, 0);
    }

    @Override
    public List<Link> links() {
      return List.of(new Link(0, 1), new Link(1, 0));
    }

    @Override
    public List<Integer> purse() {
      return List.of();
    }

    @Override
    public List<Move<Integer, String, String>> moves(int node, Integer n) {
      return node == 0 && n < 50 ? List.of(move.apply(n)) : List.of();
    }

    @Override
    public List<Move<Integer, String, String>> receive(
        int link, Integer n, String text, int place) {
      if (text.isEmpty()) {
        throw new IllegalArgumentException("an empty message");
      }
      return List.of(Move.owed("Take", n + 1, List.of()));
    }

    @Override
    public Integer told(int node, Integer n, Object note) {
      throw new IllegalStateException("unexpected " + note);
    }

    @Override
    public String name(int node) {
      return "n\033" + node;
    }

    @Override
    public String action(String event) {
      return event;
    }

    @Override
    public Integer state(List<Integer> nodes, List<List<String>> links, List<Integer> purse) {
      return view.apply(nodes.get(0) + 100 * nodes.get(1));
    }
  }

  private static Move<Integer, String, String> up(int n) {
    return Move.owed("Up", n + 1, List.of());
  }

  private static Move<Integer, String, String> up(int n, int at, Effect<String> effect) {
    return Move.owed("Up", n + 1, n == at ? List.of(effect) : List.of());
  }

  /// Fuzzes with an invariant that is violated early, and returns the length of each violation.
  private static Map<String, Integer> lengths(Fuzz<Integer, String> fuzz) {
    var result = fuzz.check(always("Small", n -> n < 2)).seed(1).events(100).run();
    var lengths = new TreeMap<String, Integer>();
    result
        .violations()
        .forEach((name, it) -> {
          var verdict = name.contains("throws ") ? name + "," : name + " does not hold";
          assertTrue(
              it.toString().contains("✗ %s after %d steps".formatted(verdict, it.steps().size())),
              it.toString());
          lengths.put(name, it.steps().size());
        });
    return lengths;
  }

  @Test
  @Tag("exhaustive")
  void aPropertyThatThrowsIsAViolationAndTheWalkGoesOn() {
    var fuzz =
        Fuzz.of(new Counter(FuzzMistakesTest::up))
            .check(
                always("Ratio", n -> 1 / (30 - n) < 2),
                always("NotThirty", n -> n != 30),
                sometimes("Goal", n -> 1 / (40 - n) > 1));
    assertEquals(
        Map.of(
            "Small",
            2,
            "Ratio throws ArithmeticException",
            30,
            "NotThirty",
            30,
            "Goal throws ArithmeticException",
            40),
        lengths(fuzz));
  }

  @Test
  void anErrorInAStepIsAViolation() {
    var counter =
        new Counter(n -> {
          if (n == 30) {
            throw new StackOverflowError();
          }
          return up(n);
        });
    assertEquals(Map.of("Small", 2, "throws StackOverflowError", 30), lengths(Fuzz.of(counter)));
  }

  @Test
  @Tag("exhaustive")
  void anExceptionFromANotificationOrFromTheGlobalStateIsAViolation() {
    var telling = new Counter(n -> up(n, 30, new Effect.Tell<>(1, "note")));
    assertEquals(Map.of("Small", 2, "throws IllegalStateException", 30), lengths(Fuzz.of(telling)));
    var viewing = new Counter(FuzzMistakesTest::up, n -> n + 1 / (n - 30) / 2);
    assertEquals(Map.of("Small", 2, "throws ArithmeticException", 30), lengths(Fuzz.of(viewing)));
  }

  @Test
  void theOtherStepsGoOnWhileAMessageCannotBeReceived() {
    var fuzz = Fuzz.of(new Counter(n -> up(n, 25, new Effect.Send<>(0, ""))));
    assertEquals(
        Map.of("Small", 2, "throws IllegalArgumentException", 26, "NotThirty", 30),
        lengths(fuzz.check(always("NotThirty", n -> n != 30))));
  }

  @Test
  void stepsThatThrowAtTwoPlacesAreTwoViolations() {
    var machine =
        new Machine<>(
            0,
            n -> {
              if (n == 30) {
                throw new IllegalStateException("high");
              }
              if (n == 100) {
                throw new IllegalStateException("jumped");
              }
              return List.of(new Step<>("Up", n + 1), new Step<>("Jump", n == 25 ? 100 : n));
            });
    var found = Fuzz.of(machine).seed(1).events(2_000).run().violations().values();
    assertEquals(
        Set.of(30, 100), Set.copyOf(found.stream().map(it -> it.states().getLast()).toList()));
  }

  private static void assertRefused(NodeSystem<?, ?, ?, ?> protocol, String mistake) {
    for (var use :
        List.<Executable>of(
            () -> Fuzz.of(protocol).seed(1).events(100).run(),
            () -> Fuzz.of(protocol).sampler().draw(1, 100),
            () -> walkToTheEnd(new Walk<>(protocol)))) {
      var message = assertThrows(IllegalArgumentException.class, use).toString();
      assertTrue(message.contains(mistake), message);
    }
  }

  private static <S, E> void walkToTheEnd(Walk<S, ?, ?, E> walk) {
    for (var steps = walk.steps(); !steps.isEmpty(); steps = walk.steps()) {
      walk.take(steps.getFirst());
    }
  }

  @Test
  void aLateMistakeInTheProtocolIsAnErrorAndNoViolation() {
    assertRefused(new Counter(n -> up(n, 30, new Effect.Send<>(1, "m"))), "sends on link 1");
    assertRefused(
        new Counter(n -> new Move<>("Up", n + 1, List.of(), n == 30 ? 0 : Move.FREE, true)),
        "costs budget 0");
    assertRefused(
        new Machine<List<Integer>>(
            List.of(),
            list -> {
              var next = list.size() == 30 ? list : new ArrayList<>(list);
              next.add(0);
              return list.size() < 40 ? List.of(new Step<>("Add", next)) : List.of();
            }),
        "change");
  }

  @Test
  void theCallThatReplaysIsJavaSourceForAnyText() {
    var text = "\"\\u000a\n\r\033[31m\u202e\ud800\uDB40\uDC01 é😀";
    Simulation talker =
        new Simulation() {
          @Override
          public List<String> enabled() {
            return List.of(text);
          }

          @Override
          public void take(String step) {
            throw new IllegalStateException(step);
          }
        };
    var printed = Fuzz.of(() -> talker).replay(text).toString();
    assertEquals(
        "Again: .replay(\"\\\"\\\\u000a\\n\\r\\u001b[31m\\u202e\\ud800\\udb40\\udc01 é😀\").requireHolds()",
        printed.lines().toList().getLast());
    assertEquals(Plain.of(printed, "\n"), printed);
  }

  @Test
  void noNameReachesTheTerminalWithControlCharacters() {
    var fuzz =
        Fuzz.of(
                new Counter(
                    n -> Move.owed("Up\033", n + 1, List.of(new Effect.Send<>(0, "m\033")))))
            .check(always("Small\033", n -> n < 100), sometimes("Never\033", _ -> false));
    var printed =
        fuzz.seed(1).events(100).run()
            + "\n"
            + assertThrows(IllegalArgumentException.class, () -> fuzz.replay("Down\033"));
    assertTrue(printed.contains("✗ Small\\u001b does not hold after 2 steps"), printed);
    assertEquals(Plain.of(printed, "\n"), printed);
  }
}
