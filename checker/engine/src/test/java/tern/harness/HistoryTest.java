package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import tern.harness.Register.Operation;
import tern.harness.Register.Read;
import tern.harness.Register.Write;

class HistoryTest {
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
  void aClientHasOneOperationAtATime() {
    assertThrows(IllegalStateException.class, () -> history.complete("a", 0));
    history.invoke("a", new Read<>());
    assertThrows(IllegalStateException.class, () -> history.invoke("a", new Read<>()));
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
