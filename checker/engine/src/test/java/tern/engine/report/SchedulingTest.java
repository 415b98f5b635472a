package tern.engine.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Strategy;
import tern.harness.Fuzz;

class SchedulingTest {
  private static final int LONG = 30;

  /// Two nodes that count their own steps. The first sends one message in its first step, and the
  /// second stops counting when that arrives.
  private record Clocks() implements NodeSystem<List<Integer>, Integer, String, String> {
    @Override
    public List<Integer> nodes() {
      return List.of(0, 0);
    }

    @Override
    public List<Link> links() {
      return List.of(new Link(0, 1));
    }

    @Override
    public List<Integer> purse() {
      return List.of();
    }

    @Override
    public List<Move<Integer, String, String>> moves(int node, Integer count) {
      List<Effect<String>> sends =
          node + count == 0 ? List.of(new Effect.Send<>(0, "stop")) : List.of();
      return count < 0 ? List.of() : List.of(Move.owed("Tick(" + node + ")", count + 1, sends));
    }

    @Override
    public List<Move<Integer, String, String>> receive(
        int link, Integer count, String message, int place) {
      return List.of(Move.owed("Stop", -1, List.of()));
    }

    @Override
    public String action(String event) {
      return ValueFormat.ofAction(event);
    }

    @Override
    public List<Integer> state(List<Integer> nodes, List<List<String>> links, List<Integer> purse) {
      return List.copyOf(nodes);
    }
  }

  private static List<String> unreached(Strategy strategy) {
    return Fuzz.of(new Clocks())
        .sometimes("BothRunApart", it -> it.get(0) > LONG && it.get(1) > LONG)
        .sometimes("OneStandsStill", it -> it.get(0) == 0 && it.get(1) > LONG)
        .strategy(strategy)
        .seed(1)
        .steps(600)
        .events(60_000)
        .run()
        .unreached();
  }

  @Test
  void partitionsHoldBackMessagesAndSlowNodesHoldBackSteps() {
    assertEquals(List.of("BothRunApart", "OneStandsStill"), unreached(Strategy.UNIFORM));
    assertEquals(List.of("OneStandsStill"), unreached(Strategy.PARTITIONS));
    assertEquals(List.of(), unreached(Strategy.SLOW_NODES));
  }
}
