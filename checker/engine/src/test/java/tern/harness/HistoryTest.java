package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.engine.InvalidProtocolException;
import tern.harness.Register.Operation;
import tern.harness.Register.Read;
import tern.harness.Register.Write;
import tern.harness.Sequential.Next;

@Isolated("shortens the patience")
class HistoryTest {
  private static final Duration AMPLE = Duration.ofMinutes(1);

  private final History<Operation<Integer>, Integer> history = new History<>();
  private final Register<Integer> register = new Register<>(0);

  /// A register that counts how often it is asked.
  private static final class Counting implements Sequential<Integer, Operation<Integer>, Integer> {
    private int calls;

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Next<Integer, Integer> apply(Integer state, Operation<Integer> operation) {
      calls++;
      return new Register<>(0).apply(state, operation);
    }
  }

  private void read(String client, int result) {
    history.invoke(client, new Read<>());
    history.complete(client, result);
  }

  @Test
  void aReadMayNotReturnAnOlderValueThanAnEarlierRead() {
    var history = new History<Operation<Integer>, Integer>();
    history.invoke("writer", new Write<>(1));
    history.invoke("a", new Read<>());
    history.complete("a", 1);
    history.requireLinearizable(new Register<>(0));
    history.invoke("b", new Read<>());
    history.complete("b", 0);
    var error = assertThrows(AssertionError.class, () -> history.requireLinearizable(register));
    assertEquals(
        """

        The history is not linearizable:
          writer  ├────────  Write(1) is pending
          a       ├─┤        Read returns 1
          b           ├─┤    Read returns 0  ✗
        Read of b returns 0, but the results before it allow only 1.
        """,
        error.getMessage());
  }

  @Test
  void anAbandonedWriteMayTakeEffectLaterButOnlyOnce() {
    history.invoke("a", new Write<>(1));
    history.abandon("a");
    read("a", 0);
    read("a", 1);
    history.invoke("a", new Write<>(2));
    history.complete("a", 2);
    assertTrue(history.isLinearizable(register));
    read("a", 1);
    assertFalse(history.isLinearizable(register));
  }

  @Test
  void aFailedWriteCannotBeRead() {
    history.invoke("a", new Write<>(1));
    read("b", 1);
    assertTrue(history.isLinearizable(register));
    history.fail("a");
    assertEquals(1, history.calls().size());
    assertEquals(
        """
        The history is not linearizable:
          a  ├─┤  Write(1) fails
          b  ├─┤  Read returns 1  ✗
        Read of b returns 1, but the results before it allow only 0.
        """,
        history.describe(register));
  }

  /// A string for each key, which is the first letter of an operation. An operation appends its
  /// other letters, and returns the old string.
  private record Store(Function<String, Object> keys)
      implements Sequential<String, String, String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public Next<String, String> apply(String state, String operation) {
      return new Next<>(state + operation.substring(1), state);
    }

    @Override
    public Object key(String operation) {
      return keys.apply(operation);
    }
  }

  @Test
  @Timeout(60)
  void aKeyWithAnEndlessSearchDoesNotHideTheFailureOfAnother() {
    var store = new Store(operation -> operation.charAt(0));
    var keyed = new History<String, String>();
    IntStream.range(0, 50).forEach(client -> keyed.invoke(client, "x" + client));
    keyed.invoke("a", "y1");
    keyed.complete("a", "");
    keyed.invoke("a", "z");
    keyed.complete("a", "");
    assertTrue(keyed.isLinearizable(store));
    for (var key : List.of("x", "y")) {
      keyed.invoke("a", key);
      keyed.complete("a", "lost");
    }
    assertEquals(
        """
        The history is not linearizable (52 operations are not shown):
          a  ├─┤      y1 returns\s
          a      ├─┤  y returns lost  ✗
        y of a returns lost, but the results before it allow only 1.
        """,
        keyed.describe(store));
    assertRefused("by identity", () -> keyed.isLinearizable(new Store(String::toCharArray)));
  }

  @Test
  void concurrentReadsDoNotCostExponentialTime() {
    IntStream.range(0, 16).forEach(client -> history.invoke(client, new Read<>()));
    read("reader", 1);
    IntStream.range(0, 16).forEach(client -> history.complete(client, 0));
    var model = new Counting();
    assertFalse(history.isLinearizable(model));
    assertTrue(model.calls < 100, () -> model.calls + " calls");
  }

  @Test
  void aClientHasOneOperationAtATime() {
    assertThrows(IllegalStateException.class, () -> history.fail("a"));
    assertThrows(IllegalStateException.class, () -> history.complete("a", 0));
    history.invoke("a", new Read<>());
    assertThrows(IllegalStateException.class, () -> history.invoke("a", new Read<>()));
  }

  private record Model<S>(S initial, BiFunction<S, String, Next<S, Object>> function)
      implements Sequential<S, String, Object> {
    @Override
    public Next<S, Object> apply(S state, String operation) {
      return function.apply(state, operation);
    }
  }

  /// Returns two concurrent operations `a` and `b`, which return 0, followed by a `get`.
  private static History<String, Object> race(Object result) {
    var history = new History<String, Object>();
    List.of("a", "b").forEach(it -> history.invoke(it, it));
    List.of("a", "b").forEach(it -> history.complete(it, 0));
    history.invoke("a", "get");
    history.complete("a", result);
    return history;
  }

  private static int count(AtomicInteger counter, String operation) {
    if (operation.equals("get")) {
      return counter.get();
    }
    counter.incrementAndGet();
    return 0;
  }

  private static void assertRefused(String message, Executable check) {
    var e = assertThrows(InvalidProtocolException.class, check);
    assertTrue(e.toString().contains(message), e::toString);
  }

  @Test
  void aModelThatChangesItsStateInPlaceIsRefused() {
    for (int read : List.of(2, 3)) {
      var model =
          new Model<List<String>>(
              new ArrayList<>(),
              (log, operation) -> {
                int result = operation.equals("get") ? log.size() : 0;
                log.add(operation);
                return new Next<>(log, result);
              });
      assertRefused("changes its state in place", () -> race(read).isLinearizable(model));
    }
  }

  @Test
  void statesThatDifferOnlyInTheirOrderOfInsertionAreKeptApart() {
    var queue =
        new Model<>(
            new LinkedHashSet<String>(),
            (waiting, operation) -> {
              var longer = new LinkedHashSet<>(waiting);
              longer.add(operation);
              return new Next<>(longer, operation.equals("get") ? waiting.getFirst() : 0);
            });
    assertTrue(race("a").isLinearizable(queue));
    assertTrue(race("b").isLinearizable(queue));
    assertTrue(race("c").describe(queue).endsWith("allow only a or b.\n"));
  }

  @Test
  void aModelThatKeepsItsStateInAFieldIsRefused() {
    var counter = new AtomicInteger();
    var model = new Model<>("", (state, operation) -> new Next<>(state, count(counter, operation)));
    assertRefused("different results in the same state", () -> race(3).isLinearizable(model));
  }

  @Test
  void aValueThatIsChangedAfterItWasRecordedIsRefused() {
    var buffer = new ArrayList<>(List.of(1));
    var written = new History<Operation<List<Integer>>, List<Integer>>();
    written.invoke("a", new Write<>(buffer));
    var read = new History<Operation<List<Integer>>, List<Integer>>();
    read.invoke("a", new Read<>());
    read.complete("a", buffer);
    buffer.clear();
    var model = new Register<List<Integer>>(List.of());
    assertRefused("changed to Write(<<>>)", () -> written.isLinearizable(model));
    assertRefused("changed to <<>>", () -> read.isLinearizable(model));
  }

  @Test
  void arraysAreComparedAndShownByContent() {
    var bytes = new History<Operation<byte[]>, byte[]>();
    bytes.invoke("a", new Read<>());
    bytes.complete("a", new byte[] {7});
    assertTrue(bytes.isLinearizable(new Register<>(new byte[] {7})));
    var text = bytes.describe(new Register<>(new byte[] {8}));
    assertTrue(text.endsWith("returns <<7>>, but the results before it allow only <<8>>.\n"), text);
  }

  @Test
  void resultsThatPrintAlikeAreShownWithTheirTypes() {
    var text = race(0L).describe(new Model<>("", (state, operation) -> new Next<>(state, 0)));
    assertTrue(text.contains("0 (java.lang.Long), but"), text);
    assertTrue(text.contains("only 0 (java.lang.Integer)."), text);
  }

  @Test
  void aHistoryWithoutACompletedOperationHasAWarning() {
    history.invoke("a", new Read<>());
    var result = history.check(register, AMPLE);
    assertTrue(result.holds() && result.toString().contains("\nWarning: no operation completes"));
    assertTrue(history.describe(register).contains("\nWarning: no operation completes"));
    history.complete("a", 0);
    assertEquals(List.of(), history.check(register, AMPLE).requireHolds().warnings());
    read("a", 1);
    result = history.check(register, AMPLE);
    assertTrue(result.isDecided() && !result.holds());
    assertEquals(history.describe(register), result.toString());
  }

  @Test
  @Timeout(60)
  void aSearchThatOutlastsItsLimitIsUndecided() {
    IntStream.range(0, 50).forEach(client -> history.invoke(client, new Write<>(client)));
    IntStream.range(0, 50).forEach(client -> history.complete(client, client));
    read("reader", -1);
    var result = history.check(register, Duration.ofMillis(20));
    assertFalse(result.isDecided() || result.holds());
    var error = assertThrows(AssertionError.class, result::requireHolds);
    assertEquals("\nUndecided: the time limit has passed.\n", error.getMessage());
  }

  @Test
  @Timeout(60)
  void theLimitHoldsIfTheModelBlocks() {
    var never = new CompletableFuture<Next<String, Object>>();
    System.setProperty("tern.patience", "100");
    try {
      var model = new Model<>("", (state, operation) -> never.join());
      assertFalse(race(0).check(model, Duration.ofMillis(100)).isDecided());
    } finally {
      System.clearProperty("tern.patience");
      never.cancel(false);
    }
  }

  /// A failure at the very end makes the search try every order of every round.
  @Test
  void theWorkIsLinearInTheLengthOfTheHistory() {
    int rounds = 2_000;
    for (int round = 0; round < rounds; round++) {
      for (int client = 0; client < 3; client++) {
        history.invoke(client, new Write<>(3 * round + client));
      }
      for (int client = 0; client < 3; client++) {
        history.complete(client, 3 * round + client);
      }
    }
    read("reader", 0);
    var model = new Counting();
    var text = history.describe(model);
    assertTrue(model.calls < 30 * rounds, () -> model.calls + " calls");
    assertTrue(text.startsWith("The history is not linearizable (5,985 operations are"), text);
    assertTrue(text.endsWith("allow only 5997 or 5998 or 5999.\n"), text);
  }

  @Test
  void manyAbandonedWritesDoNotCostExponentialTime() {
    for (int value = 1; value <= 40; value++) {
      history.invoke("a", new Write<>(value));
      history.abandon("a");
      read("b", 0);
    }
    read("b", 41);
    var model = new Counting();
    assertFalse(history.isLinearizable(model));
    assertTrue(model.calls < 100_000, () -> model.calls + " calls");
  }
}
