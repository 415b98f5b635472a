package tern.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.run.JqwikSummary;

/// Tests what [Check], [Fuzz] and a jqwik property print when they pass.
@Isolated // reads standard error
final class PassSummaryTest {
  enum Message {
    Prepare,
    Vote,
    Commit
  }

  /// Sends itself the first few kinds of message, one after the other.
  private record Chain(int length) implements Actor<Integer, Message> {
    @Override
    public Integer start(Context<Message> me) {
      return next(0, me);
    }

    @Override
    public Integer receive(Integer received, Address from, Message message, Context<Message> me) {
      return next(received + 1, me);
    }

    private int next(int received, Context<Message> me) {
      if (received < length) {
        me.send(me.self(), Arrays.asList(Message.values()).get(received));
      }
      return received;
    }
  }

  private static ActorSystem<Message> chain(int length) {
    return system -> {
      var actor = system.add("a", new Chain(length));
      system.loses(1);
      system.always("Few", world -> world.state(actor) <= length);
    };
  }

  sealed interface Event {}

  record Open() implements Event {}

  record Close() implements Event {}

  private record Door(boolean renames) implements StateMachine<Boolean, Event>, Promises<Boolean> {
    @Override
    public Boolean initial() {
      return false;
    }

    @Override
    public List<Step<Boolean, Event>> steps(Boolean isOpen) {
      return isOpen ? List.of() : List.of(new Step<>(new Open(), true));
    }

    @Override
    public String action(Event event) {
      return renames ? "Move" : StateMachine.super.action(event);
    }

    @Override
    public List<Property<Boolean>> properties() {
      return List.of(Property.sometimes("Opens", it -> it));
    }
  }

  private static String printedBy(Runnable test) {
    var printed = new ByteArrayOutputStream();
    var standard = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      test.run();
    } finally {
      System.setErr(standard);
    }
    return printed.toString(UTF_8);
  }

  /// Runs a property whose tries each have their own sampler, as under `flatMap`.
  private static String ofProperty(
      IntFunction<Fuzz<?, ?>> fuzz, Consumer<Schedule<?, ?>> property) {
    return printedBy(() -> {
      var run = new JqwikSummary();
      for (int seed = 0; seed < 50; seed++) {
        property.accept(run.draw(fuzz.apply(seed).sampler(), seed, 100));
      }
      run.requirePass();
      run.close();
    });
  }

  private static void assertNeverHappened(String names, NodeSystem<?, ?, ?, ?> system) {
    var expected = names.isEmpty() ? List.of() : List.of("Never happened: " + names + ".");
    for (var text :
        List.of(
            printedBy(Check.of(system)::requireHolds),
            printedBy(Fuzz.of(system).skip("no-step").seed(1).events(300)::requireHolds),
            ofProperty(_ -> Fuzz.of(system).skip("no-step"), Schedule::requireHolds))) {
      assertEquals(expected, text.lines().filter(it -> it.startsWith("Never")).toList());
      assertEquals(names.contains("Prepare"), text.contains("only the start was checked"), text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 'Lose, ReceiveCommit, ReceivePrepare, ReceiveVote'",
    "1, 'ReceiveCommit, ReceiveVote'",
    "3, ''"
  })
  void everyRouteNamesTheMessagesAndFaultsThatNeverHappened(int length, String names) {
    assertNeverHappened(names, chain(length));
  }

  @Test
  void eventsAreNamedUnlessTheProtocolHasOtherNamesForThem() {
    assertNeverHappened("Close", new Door(/* renames= */ false));
    assertNeverHappened("", new Door(/* renames= */ true));
  }

  @Test
  void walksNameTheLivenessPropertiesThatTheyCannotProve() {
    var fuzz = Fuzz.of(chain(3)).check(Property.inevitably("Always", world -> true)).events(100);
    var line = "Walks cannot prove liveness: Always.";
    assertTrue(printedBy(fuzz::requireHolds).contains(line));
    assertTrue(ofProperty(_ -> fuzz, Schedule::requireHolds).contains(line));
  }

  @Test
  void theSamplersOfOnePropertyShareOneSummary() {
    var steps = new AtomicInteger();
    var printed =
        ofProperty(
            seed ->
                Fuzz.of(chain(seed % 4))
                    .sometimes("Done", world -> world.states(Integer.class).contains(3)),
            schedule -> {
              schedule.requireHolds();
              steps.addAndGet(schedule.events().size());
            });
    assertEquals("50 walks ran, and none was cut off. Steps in all: " + steps + ".\n", printed);
  }

  @Test
  void aViolationFailsAPropertyUnlessThatReadsIt() {
    var throwing = Fuzz.of(chain(4));
    var error =
        assertThrows(
            AssertionError.class,
            () -> ofProperty(_ -> throwing, it -> assertFalse(it.toString().isEmpty())));
    var expected = "\"throws ArrayIndexOutOfBoundsException\", which the property never read";
    assertTrue(error.toString().contains(expected), error::toString);
    assertEquals("", ofProperty(_ -> throwing, it -> assertTrue(it.violated().size() < 2)));
  }
}
