package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.spec.MailboxDriver.MODULE;
import static tern.spec.MailboxDriver.SPEC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;
import tern.tla.trace.Fields;

@Isolated // one test counts the processes
final class SpecTest {
  /// Keeps one TLC running for all tests.
  private static final TraceSeries SERIES = SPEC.series();

  private static final String PING = "Post([kind |-> \"ping\"])";

  /// A counter without a bound, as a spec in Java.
  private static final Spec COUNTER =
      Spec.of(
          "Counter",
          List.of(count(0)),
          state -> {
            int n = ((Int) Fields.field(state, "n")).number();
            return List.of(
                new TraceStep(new ActionCall("Add", List.of(Value.of(1))), count(n + 1)),
                new TraceStep(new ActionCall("Add", List.of(Value.of(2))), count(n + 2)),
                new TraceStep(new ActionCall("Reset", List.of()), count(0)));
          });

  sealed interface Note {
    record Ping() implements Note {}

    record Text(String lines) implements Note {}
  }

  static class Counter {
    int n;

    void add(int amount) {
      n += amount;
    }

    void reset() {
      n = 0;
    }

    Map<String, ?> observe() {
      return Map.of("n", n);
    }
  }

  @AfterAll
  static void stopTlc() {
    SERIES.close();
  }

  @Test
  void coverTakesEveryEdgeAndNamesTheActionsThatNeverRan() {
    var coverage = SPEC.cover(MailboxDriver::new, 1);
    // Each of 4 counts has 7 sets of letters and 3 posts. Below the last count, 6 sets have a take.
    assertEquals(4 * 7, coverage.states());
    assertEquals(4 * 7 * 3 + 3 * 6, coverage.edges());
    assertTrue(coverage.isComplete());
    assertEquals(List.of("Burn"), coverage.neverRan());
  }

  @Test
  @SuppressWarnings("unused") // the methods are found by reflection
  void aShortTraceDoesNotCountAsCompleteEvenIfOneMethodPerformsEveryAction() {
    class Blind {
      void perform(ActionCall call) {}

      Map<String, ?> observe() {
        return Map.of();
      }
    }
    try (var series = SPEC.series()) {
      series.draw(1, 1).replayOn(new Blind());
      assertFalse(series.coverage().isComplete());
      assertTrue(
          series.coverage().neverRan().containsAll(List.of("Burn", "Take")),
          series.coverage()::toString);
    }
  }

  @Test
  void theCodeMayTakeAnyOutcomeThatTheSpecAllows() {
    var random = new Random(1);
    class Shuffling extends MailboxDriver {
      @Override
      Letter take() {
        if (random.nextBoolean()) {
          letters.addLast(letters.removeFirst());
        }
        return super.take();
      }
    }
    assertTrue(SPEC.cover(Shuffling::new, 1).isComplete());
    assertEquals(4 * 7 * 3 + 3 * 9, SPEC.test(Shuffling::new, 5_000, 1).outcomes());
  }

  @Test
  void aFailureIsShrunkAndPrintsAStatementThatReplaysIt() {
    class Roomy extends MailboxDriver {
      @Override
      void post(Letter letter) {
        letters.add(letter);
      }
    }
    var lines = failure(Roomy::new).lines().toList();
    assertEquals("Roomy differs from Mailbox.tla after 3 steps:", lines.getFirst());
    assertTrue(
        lines.contains("  result: \"IllegalStateException\" in the spec, \"ok\" in the code"),
        lines::toString);
    assertEquals("Random seed: 1", lines.getLast());
    var replay = lines.get(lines.size() - 2);
    var steps =
        replay.substring(replay.indexOf('"') + 1, replay.lastIndexOf('"')).translateEscapes();
    SPEC.behaviour(steps).replayOn(new MailboxDriver());
    var again =
        assertThrows(AssertionError.class, () -> SPEC.behaviour(steps).replayOn(new Roomy()));
    assertEquals(
        lines.subList(0, lines.size() - 1), String.valueOf(again.getMessage()).lines().toList());
  }

  @Test
  void everyDriverIsClosedAlsoAfterAFailure() {
    var open = new AtomicInteger();
    class Closing extends MailboxDriver implements AutoCloseable {
      Closing() {
        open.incrementAndGet();
      }

      @Override
      Letter take() {
        return new Ping();
      }

      @Override
      public void close() {
        open.decrementAndGet();
      }
    }
    assertContains("taken: ", failure(Closing::new));
    assertEquals(0, open.get());
  }

  @Test
  void aDriverThatThrowsIsReportedWithItsSteps() {
    class Throwing extends Counter {
      @Override
      void reset() {
        throw new ArithmeticException("no");
      }
    }
    var failure = assertThrows(AssertionError.class, () -> COUNTER.test(Throwing::new, 100, 1));
    assertContains(
        "1  Reset\nIn step 1:\n  the call throws java.lang.ArithmeticException: no",
        failure.getMessage());
    assertTrue(failure.getCause() instanceof ArithmeticException);
  }

  @Test
  void aNondeterministicDriverIsReportedWithItsSteps() {
    var calls = new AtomicInteger();
    class Flaky extends MailboxDriver {
      @Override
      Letter take() {
        taken += calls.incrementAndGet() == 3 ? 1 : 0;
        return super.take();
      }
    }
    var message = failure(Flaky::new);
    assertContains("Take -> ", message);
    assertContains("The driver is nondeterministic", message);
  }

  @Test
  @Tag("exhaustive")
  void aDriverThatHangsIsReportedWithItsSteps() {
    var gate = new Semaphore(0);
    class Hanging extends MailboxDriver {
      @Override
      Letter take() {
        gate.acquireUninterruptibly();
        return super.take();
      }
    }
    var message = failure(Hanging::new);
    gate.release();
    assertContains("Take -> ", message);
    assertContains("the call does not return", message);
  }

  @Test
  @SuppressWarnings("unused") // the methods are found by reflection
  void aDriverThatDoesNotFitIsRefusedWithARemedy() {
    class Overloaded extends MailboxDriver {
      void take(int count) {
        taken += count;
      }
    }
    class Bare {
      Map<String, ?> observe() {
        return Map.of();
      }
    }
    class Misspelt {
      record Seen(int seize) {}

      Seen observe() {
        return new Seen(0);
      }
    }
    class WrongType extends Bare {
      void post(String letter) {}
    }
    class WrongField extends Bare {
      void post(Note letter) {}
    }
    class NoParameters extends Bare {
      void post() {}
    }
    assertContains("Overloaded has 2 methods named take: rename", refusal(Overloaded::new));
    assertContains("Bare has no method for the action Post(", refusal(Bare::new));
    assertContains(
        "init, but Mailbox.tla has no such variable, constant or state function, did you mean size?",
        refusal(Misspelt::new));
    assertContains("post with a parameter that does not fit: [kind |-> ", refusal(WrongType::new));
    assertContains(
        "has post with 0 parameters, but the action is Post(", refusal(NoParameters::new));
    assertContains("is no String", refusal(WrongField::new));
    assertContains("has no method observe()", refusal(Object::new));
  }

  @Test
  void aSpecThatDoesNotParseIsReportedWithItsLine(@TempDir Path directory) throws IOException {
    var module =
        Files.writeString(
            directory.resolve("Bad.tla"), "---- MODULE Bad ----\nInit == x = \n====\n");
    var spec = Spec.of(new TlcSpec(module, "INIT Init NEXT Next"), TlcJar.bundled());
    assertContains(
        "Bad.tla:3",
        assertThrows(RuntimeException.class, () -> spec.cover(Counter::new)).getMessage());
    assertContains(
        "has no configuration", assertThrows(UserError.class, () -> Spec.of(module)).getMessage());
  }

  @Test
  @Tag("exhaustive")
  void tlcStopsWhenTheTestEnds() {
    var before = ProcessHandle.current().children().collect(Collectors.toSet());
    var during = new AtomicInteger();
    var spec = Spec.of(MODULE);
    spec.cover(() -> {
      during.set(
          (int) ProcessHandle.current().children().filter(it -> !before.contains(it)).count());
      return new MailboxDriver();
    });
    assertEquals(1, during.get());
    assertTrue(ProcessHandle.current().children().allMatch(before::contains));
  }

  @Test
  void someRandomBehavioursLeaveAnActionOut() {
    try (var series = COUNTER.series()) {
      var texts =
          LongStream.range(0, 200).mapToObj(seed -> series.draw(seed, 300).toString()).toList();
      assertTrue(texts.stream().filter(it -> !it.contains("Reset")).count() > 20);
      assertTrue(
          texts.stream()
                  .filter(
                      it -> it.contains("Reset") && it.contains("Add(1)") && it.contains("Add(2)"))
                  .count()
              > 100);
      assertEquals(texts.getLast(), series.draw(199, 300).toString());
    }
  }

  @Test
  void aSpecWithoutBoundsIsTestedForTheGivenSteps() {
    var coverage = COUNTER.test(Counter::new, 2_000, 1);
    assertTrue(coverage.steps() >= 2_000 && coverage.steps() < 2_500, coverage::toString);
    assertFalse(coverage.isComplete());
  }

  @Test
  void stepsThatTheSpecDoesNotAllowAreRefused() {
    assertEquals(2, SPEC.behaviour(PING + ", Take").size());
    var disabled = assertThrows(UserError.class, () -> SPEC.behaviour(PING + ", Take, Take"));
    assertContains(
        "step 3, Take, is not a step of Mailbox.tla; enabled there: Post(", disabled.getMessage());
    assertContains(
        "is not an initial state",
        assertThrows(UserError.class, () -> SPEC.behaviour("[taken |-> 7]")).getMessage());
    assertContains(
        "at character", assertThrows(UserError.class, () -> SPEC.behaviour("Post(")).getMessage());
  }

  @Test
  void theSpecSuppliesTheActionsOfATraceThatHasOnlyStates(@TempDir Path directory)
      throws IOException {
    var file =
        Files.writeString(
            directory.resolve("states.itf.json"),
            """
            {"vars": ["n"], "states": [{"n": 0}, {"n": 2}, {"n": 2}, {"n": 3}, {"n": 0}]}
            """);
    assertEquals("Add(2), Add(1), Reset", COUNTER.behaviour(file).toString());
    assertContains(
        "has no action", assertThrows(UserError.class, () -> Behaviour.read(file)).getMessage());
  }

  @Test
  void aTraceOfTlcOrQuintDrivesTheSameDriverWithoutASpec(@TempDir Path directory)
      throws IOException {
    var tlc =
        Files.writeString(
            directory.resolve("tlc.out"),
            """
            State 1: <Initial predicate>
            n = 0

            State 2: <Add(2) line 5, col 1 to line 5, col 20 of module Counter>
            n = 2
            """);
    var quint =
        Files.writeString(
            directory.resolve("quint.itf.json"),
            """
            {"vars": ["n", "mbt::actionTaken", "mbt::nondetPicks"], "states": [
              {"n": 0, "mbt::actionTaken": "init", "mbt::nondetPicks": {"by": {"tag": "None", "value": {"#tup": []}}}},
              {"n": 2, "mbt::actionTaken": "add", "mbt::nondetPicks": {"by": {"tag": "Some", "value": 2}}},
              {"n": 0, "mbt::actionTaken": "reset", "mbt::nondetPicks": {"by": {"tag": "Some", "value": 1}}}]}
            """);
    class Slow extends Counter {
      @Override
      void add(int amount) {
        n++;
      }
    }
    for (var file : List.of(tlc, quint)) {
      var behaviour = Behaviour.read(file);
      behaviour.replayOn(new Counter());
      var failure = assertThrows(AssertionError.class, () -> behaviour.replayOn(new Slow()));
      assertContains("n: 2 in the spec, 1 in the code", failure.getMessage());
    }
  }

  private static Value count(int n) {
    return Value.record(Map.of("n", Value.of(n)));
  }

  private static String failure(Supplier<?> drivers) {
    return String.valueOf(
        assertThrows(AssertionError.class, () -> SPEC.cover(drivers, 1)).getMessage());
  }

  private static String refusal(Supplier<?> drivers) {
    return String.valueOf(assertThrows(UserError.class, () -> SPEC.cover(drivers, 1)).getMessage());
  }

  private static void assertContains(String part, @Nullable String text) {
    assertTrue(text != null && text.contains(part), text);
  }
}
