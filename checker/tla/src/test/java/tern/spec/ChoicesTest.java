package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.spec.SmallSpecs.warnings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.support.UserError;

/// Tests drivers of specs that choose a value inside an action.
@Isolated // reads standard error
@SuppressWarnings({"unused", "NullAway.Init"}) // reflection finds the drivers' methods
final class ChoicesTest {
  private static final String INBOX =
      """
      VARIABLES sent, net, version
      Init == sent = 0 /\\ net = {} /\\ version = 0
      Send == sent < 3 /\\ sent' = sent + 1 /\\ net' = net \\cup {sent + 1} /\\ UNCHANGED version
      Deliver == \\E m \\in net : /\\ net' = net \\ {m}
                                /\\ version' = IF m > version THEN m ELSE version
                                /\\ UNCHANGED sent
      Next == Send \\/ Deliver
      """;

  private static final String UNTAKEN =
      "Warning: the code never took some outcomes of Deliver; they differ in net, version. Unless the code may choose, write void deliver(int m).";

  private static Spec inbox;
  private static TraceSeries runningTlc;

  abstract static class Replica {
    final TreeSet<Integer> net = new TreeSet<>();
    int sent;
    int version;

    void send() {
      net.add(++sent);
    }

    Map<String, ?> observe() {
      return Map.of("net", net, "version", version);
    }
  }

  static class Right extends Replica {
    void deliver(int message) {
      net.remove(message);
      version = Math.max(version, message);
    }
  }

  /// Lets a late message overwrite a newer one.
  static class Overwriting extends Replica {
    void deliver(int message) {
      net.remove(message);
      version = message;
    }
  }

  /// Has the same fault, but always takes the oldest message.
  static class Untold extends Replica {
    void deliver() {
      version = net.removeFirst();
    }
  }

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    inbox = SmallSpecs.of(directory, INBOX);
    runningTlc = inbox.series();
  }

  @AfterAll
  static void close() {
    runningTlc.close();
  }

  @Test
  void eachChosenValueIsAnEdge() {
    assertEquals(List.of(), warnings(() -> assertEquals(24, inbox.cover(Right::new, 1).edges())));
  }

  @Test
  void aReorderingBugIsShrunkAndItsReplayLineHasTheChoices() {
    var failure = assertThrows(AssertionError.class, () -> inbox.cover(Overwriting::new, 1));
    var steps = "Send, Send, Deliver(2), Deliver(1)";
    assertTrue(failure.toString().contains("behaviour(\"" + steps + "\")"), failure::toString);
    assertEquals(steps, inbox.behaviour(steps).toString());
    assertThrows(AssertionError.class, () -> inbox.behaviour(steps).replayOn(new Overwriting()));
    assertThrows(UserError.class, () -> inbox.behaviour("Send, Deliver(2)"));
    inbox.behaviour("Send, Deliver").replayOn(new Right());
  }

  @Test
  void aDriverWithoutTheChoicePassesWithTheSignatureToWrite() {
    assertEquals(List.of(UNTAKEN), warnings(() -> inbox.cover(Untold::new, 1).requireComplete()));
    assertEquals(
        List.of(), warnings(() -> inbox.behaviour("Send, Send, Deliver").replayOn(new Untold())));
    var lines = warnings(() -> inbox.behaviour("Send, Send, Deliver(2)").replayOn(new Untold()));
    assertEquals(List.of(UNTAKEN), lines.subList(1, lines.size()));
  }

  @Test
  void aStoredTraceFailsADriverWithTheChoiceAndWarnsOfOneWithout(@TempDir Path directory)
      throws IOException {
    var text =
        """
        {"vars": ["net"], "states": [
        {"net": {"#set": []}},
        {"net": {"#set": [1]}},
        {"net": {"#set": [1, 2]}},
        {"net": {"#set": [1]}},
        {"net": {"#set": []}}]}
        """;
    var file = Files.writeString(directory.resolve("late.itf.json"), text);
    var late = inbox.behaviour(file);
    assertThrows(AssertionError.class, () -> late.replayOn(new Overwriting()));
    assertEquals(List.of(), warnings(() -> late.replayOn(new Right())));
    var left =
        " took the code to another state than the recorded one, so the replay left the trace.";
    assertEquals(
        List.of("Warning: " + file + ":5: this step" + left, UNTAKEN),
        warnings(() -> late.replayOn(new Untold())));
  }

  @Test
  @Tag("exhaustive")
  void anUntakenDisjunctIsWarnedOfLikeAnUntakenValue(@TempDir Path directory) throws IOException {
    var spec =
        SmallSpecs.of(
            directory,
            """
            VARIABLE n
            Init == n = 0
            Next == \\E m \\in {1, 2} : n = 0 /\\ (n' = n \\/ \\E c \\in {7} : n' = m + c)
            """);
    class Answering {
      int n;

      void next(int m) {
        n = m + 7;
      }

      Map<String, ?> observe() {
        return Map.of("n", n);
      }
    }
    class Losing extends Answering {
      @Override
      void next(int m) {}
    }
    var expected =
        List.of(
            UNTAKEN
                .replace("Deliver", "Next")
                .replace("net, version", "n")
                .replace("deliver(int m", "next(int m, Integer c"));
    assertEquals(expected, warnings(() -> spec.cover(Answering::new, 1)));
    assertEquals(expected, warnings(() -> spec.cover(Losing::new, 1)));
  }

  @Test
  void outcomesThatTheDriverCannotTellApartAreNotCovered() {
    class Blind extends Untold {
      @Override
      Map<String, ?> observe() {
        return Map.of("sent", sent);
      }
    }
    var text = inbox.cover(Blind::new, 1).requireComplete().toString();
    assertTrue(text.contains("could not tell whether the code took 11 further outcomes"), text);
    assertTrue(text.contains("in net, version. Return more from observe(), or write"), text);
  }

  @Test
  @Tag("exhaustive")
  void aVoidMethodTakesAChoiceByNameAndTheSummaryNamesADeadBranch(@TempDir Path directory)
      throws IOException {
    var spec =
        SmallSpecs.of(
            directory,
            """
            VARIABLES open, alarm
            Init == open = {"a"} /\\ alarm = FALSE
            Release(r) == \\E name \\in {"a", "b"} :
                r = (IF name \\in open THEN "ok" ELSE "IllegalStateException") /\\ open' = open \\ {name}
            Ring == "c" \\in open /\\ alarm' = TRUE
            Next == \\E r \\in {"ok", "IllegalStateException"} : Release(r) /\\ (Ring \\/ UNCHANGED alarm)
            """);
    class Releasing {
      final Set<String> open = new TreeSet<>(Set.of("a"));

      void release(String name) {
        if (!open.remove(name)) {
          throw new IllegalStateException();
        }
      }

      Map<String, ?> observe() {
        return Map.of("open", open);
      }
    }
    var text = spec.cover(Releasing::new, 1).requireComplete().toString();
    assertTrue(text.endsWith("4 of 4 outcomes. 1 action ran, but not Ring."), text);
  }

  @Test
  @Tag("exhaustive")
  void aChoiceIsFoundInEachKindOfFormula(@TempDir Path directory) throws IOException {
    var spec =
        SmallSpecs.of(
            directory,
            """
            VARIABLE n
            Init == n = 0
            Keep(A) == A /\\ n' > 0
            Each(H(_)) == \\E m \\in {2} : H(m)
            Add(old, new) == \\E v \\in {3} : new = old + v
            Pick == \\E v \\in {7} : n' = v
            Argument == n = 0 /\\ Keep(\\E v \\in {1} : n' = v)
            Operator == n = 1 /\\ Each(LAMBDA k : n' = k)
            Primed == n = 2 /\\ Add(0, n')
            Implied == n = 3 /\\ (n = 3 => \\E v \\in {4} : n' = v)
            Changing == n = 4 /\\ <<\\E v \\in {5} : n' = v>>_n
            All == n = 5 /\\ \\A i \\in {1} : \\E v \\in {6} : n' = v
            Twice == n = 6 /\\ Pick /\\ Pick
            Next == Argument \\/ Operator \\/ Primed \\/ Implied \\/ Changing \\/ All \\/ Twice
            """);
    assertEquals(
        "Argument(1), Operator(2), Primed(3), Implied(4), Changing(5), All(6), Twice(7, 7)",
        spec.behaviour("Argument, Operator, Primed, Implied, Changing, All, Twice").toString());
  }

  @Test
  @Tag("exhaustive")
  void choicesAreFoundOnlyForADriverThatTakesThem(@TempDir Path directory) throws IOException {
    var text =
        """
        ---- MODULE Votes ----
        CONSTANT M
        VARIABLE on
        Init == on = FALSE
        Flip == \\E s \\in {"M", "a", "b"} : \\E m \\in {M} : on' = ~on
        Next == TRUE => Flip
        ====
        """;
    Files.writeString(directory.resolve("Votes.cfg"), "INIT Init NEXT Next CONSTANT M = M");
    var spec = Spec.of(Files.writeString(directory.resolve("Votes.tla"), text));
    var taken = new TreeSet<String>();
    class Observed {
      boolean on;

      Map<String, ?> observe() {
        return Map.of("on", on);
      }
    }
    class Plain extends Observed {
      void flip() {
        on = !on;
      }
    }
    class Choosing extends Observed {
      void flip(String s) {
        on = !on;
        taken.add(s);
      }
    }
    try (var series = spec.series()) {
      assertEquals(2, spec.test(Plain::new, 500, 1).requireComplete().edges());
      assertEquals(1, spec.graph.starts().getFirst().cachedEdges().size());
      series.draw(1, 50).replayOn(new Choosing());
      assertEquals(Set.of("M", "a", "b"), taken);
      assertEquals(6, spec.cover(Choosing::new, 1).requireComplete().edges());
      assertEquals(2, spec.cover(Plain::new, 1).requireComplete().edges());
    }
  }

  @Test
  void aMethodWithMoreParametersThanChoicesIsRefused() {
    class Greedy extends Replica {
      void deliver(int message, int more) {}
    }
    var error = assertThrows(UserError.class, () -> inbox.cover(Greedy::new, 1));
    assertTrue(error.toString().endsWith("and then any of its choices m"), error::toString);
  }

  @Test
  @Tag("exhaustive")
  @SuppressWarnings("try") // the series only keeps TLC running
  void choicesOfHelpersFollowTheInputsByNameOrInOrder(@TempDir Path directory) throws IOException {
    var spec =
        SmallSpecs.of(
            directory,
            """
            VARIABLE n
            Init == n = 0
            Pick(base) == \\E b \\in {3, 4} : n' = base + b
            Move(k, r) == /\\ n = 0 /\\ r = k + 1 /\\ \\E q \\in {7} : q > 0
                          /\\ IF k = 1 THEN \\E a \\in {10, 20} : Pick(a) ELSE Pick(0)
            Next == \\E k \\in 1..2, r \\in 2..3 : Move(k, r)
            """);
    var calls = new TreeSet<String>();
    class Observed {
      int n;

      int moved(int k, @Nullable Integer first, @Nullable Integer second) {
        calls.add(k + " " + first + " " + second);
        n = (first == null ? 0 : first) + (second == null ? 0 : second);
        return k + 1;
      }

      Map<String, ?> observe() {
        return Map.of("n", n);
      }
    }
    class InOrder extends Observed {
      int move(int k, int first, @Nullable Integer second) {
        return moved(k, first, second);
      }
    }
    class ByName extends Observed {
      int move(int k, int b, @Nullable Integer a) {
        return moved(k, b, a);
      }
    }
    class WithoutNull extends Observed {
      int move(int k, int a, int b) {
        return moved(k, a, b);
      }
    }
    try (var _ = spec.series()) {
      spec.cover(InOrder::new, 1).requireComplete();
      assertEquals(Set.of("1 10 3", "1 10 4", "1 20 3", "1 20 4", "2 3 null", "2 4 null"), calls);
      calls.clear();
      spec.cover(ByName::new, 1).requireComplete();
      assertEquals(Set.of("1 3 10", "1 4 10", "1 3 20", "1 4 20", "2 3 null", "2 4 null"), calls);
      calls.clear();
      spec.behaviour("Move(2, 3, [null |-> TRUE], 4)").replayOn(new ByName());
      assertEquals(Set.of("2 4 null"), calls);
      assertThrows(UserError.class, () -> spec.behaviour("Move(1, 2, 3, 10)"));
      var error = assertThrows(UserError.class, () -> spec.cover(WithoutNull::new, 1));
      assertTrue(error.toString().contains("no value for a, so it must allow"), error::toString);
    }
  }

  @Test
  @Tag("exhaustive")
  @SuppressWarnings("unused") // the methods are found by reflection
  void aParameterWithTheNameButNotTheTypeOfAChoiceTakesTheArgument(@TempDir Path own)
      throws IOException {
    class Job {
      private String last = "none";

      void finish(String r) {
        last = r;
      }

      Map<String, ?> observe() {
        return Map.of("last", last);
      }
    }
    var spec =
        SmallSpecs.of(
            own,
            """
            VARIABLE last
            Init == last = "none"
            Finish(result) == \\E r \\in 1..2 : last' = result
            Next == \\E x \\in {"won", "lost"} : Finish(x)
            """);
    assertEquals(6, spec.cover(Job::new, 1).requireComplete().edges());
  }

  @Test
  @Tag("exhaustive")
  @SuppressWarnings("unused") // the methods are found by reflection
  void choicesThatAreMatchedByPositionAreNamedInAPassAndInAFailure(@TempDir Path own)
      throws IOException {
    class Bank {
      int last;

      void pay(int one, int other) {
        last = one;
      }

      Map<String, ?> observe() {
        return Map.of("last", last);
      }
    }
    class Backwards extends Bank {
      @Override
      void pay(int one, int other) {
        last = other;
      }
    }
    var spec =
        SmallSpecs.of(
            own,
            """
            VARIABLE last
            Init == last = 0
            Pay == \\E payer \\in 1..2 : \\E payee \\in 1..2 : last' = payer
            Next == Pay
            """);
    var doubt = "pay receives its choices by position, in the order payer, payee";
    assertTrue(spec.cover(Bank::new, 1).toString().contains(doubt));
    assertTrue(
        assertThrows(AssertionError.class, () -> spec.cover(Backwards::new, 1))
            .toString()
            .contains(doubt));
  }
}
