package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import tern.harness.History.Call;

/// Compares the linearizability check with a search through all orders of the operations.
@Tag("seeded")
class HistoryProperties {
  /// A counter modulo 3. The operations 0, 1 and 2 add themselves, and 3 resets the counter. Each
  /// returns the old value.
  private record Counter() implements Sequential<Integer, Integer, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Next<Integer, Integer> apply(Integer state, Integer operation) {
      return new Next<>(operation == 3 ? 0 : (state + operation) % 3, state);
    }
  }

  @Property(tries = 2000)
  @StatisticsReport(onFailureOnly = true)
  void theVerdictIsThatOfBruteForce(@ForAll Random random) {
    var history = new History<Integer, Integer>();
    var busy = new HashMap<Integer, Boolean>();
    boolean expected = true;
    for (int i = 0; i < 13 && expected; i++) {
      int client = random.nextInt(4);
      if (busy.merge(client, true, Boolean::logicalXor)) {
        history.invoke(client, random.nextInt(4));
      } else if (random.nextInt(4) == 0) {
        history.abandon(client);
      } else if (random.nextInt(8) == 0) {
        history.fail(client);
      } else {
        history.complete(client, random.nextInt(3));
      }
      expected = hasOrder(new Counter(), history.calls(), 0);
      assertEquals(expected, history.isLinearizable(new Counter()), history::toString);
    }
    Statistics.collect(expected);
    Statistics.coverage(coverage -> {
      coverage.check(true).percentage(it -> it > 15);
      coverage.check(false).percentage(it -> it > 15);
    });
  }

  /// Whether a write to a register changes the state depends on the state.
  @Property(tries = 2000)
  void theVerdictOnARegisterIsThatOfBruteForce(@ForAll Random random) {
    var history = new History<Register.Operation<Integer>, Integer>();
    var results = new HashMap<Integer, Integer>();
    for (int i = 0; i < 18; i++) {
      int client = random.nextInt(4);
      var result = results.remove(client);
      if (result == null) {
        int value = random.nextInt(2);
        results.put(client, value);
        history.invoke(
            client, random.nextBoolean() ? new Register.Read<>() : new Register.Write<>(value));
      } else {
        history.complete(client, result);
      }
    }
    var model = new Register<>(0);
    assertEquals(
        hasOrder(model, history.calls(), 0), history.isLinearizable(model), history::toString);
  }

  private static <O> boolean hasOrder(
      Sequential<Integer, O, Integer> model, List<Call<O, Integer>> calls, int state) {
    for (var first : calls) {
      var next = model.apply(state, first.operation());
      if (calls.stream().allMatch(it -> it.completed() > first.invoked())
          && (!first.isComplete() || Objects.equals(first.result(), next.result()))
          && hasOrder(
              model, calls.stream().filter(it -> !it.equals(first)).toList(), next.state())) {
        return true;
      }
    }
    return calls.stream().noneMatch(Call::isComplete);
  }
}
