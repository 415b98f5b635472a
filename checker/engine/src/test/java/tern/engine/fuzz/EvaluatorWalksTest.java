package tern.engine.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.engine.system.SelfWalking;
import tern.engine.system.Trusted;
import tern.harness.Fuzz;
import tern.harness.Property;
import tern.harness.StateMachine;

final class EvaluatorWalksTest {
  /// A counter with 2,000 steps in each state, whose own walks cost nothing.
  private static final class Wide
      implements StateMachine<Integer, Integer>, SelfWalking<Integer>, Trusted {
    private int expansions;

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, Integer>> steps(Integer state) {
      expansions++;
      return IntStream.rangeClosed(1, 2_000).mapToObj(it -> new Step<>(it, state + it)).toList();
    }

    @Override
    public boolean checks(List<String> properties) {
      return true;
    }

    @Override
    public Stream<Optional<Integer>> suspectStarts() {
      return Stream.empty();
    }

    @Override
    public Series<Integer> walks(long seed, int length, List<String> properties) {
      return new Series<>() {
        @Override
        public Batch<Integer> take(int steps, Set<String> known) {
          return new Batch<>(steps, 1, 0, List.of(), List.of(), "", /* isRepetitive= */ false);
        }

        @Override
        public List<Integer> longest() {
          return List.of();
        }
      };
    }
  }

  @Test
  void anOrdinaryWalkEndsEarlyIfStatesHaveManySteps() {
    var wide = new Wide();
    var fuzz = Fuzz.of(wide).check(Property.always("Natural", it -> it >= 0));
    assertEquals(4_000, fuzz.seed(1).events(4_000).run().events());
    assertTrue(wide.expansions > 2 && wide.expansions < 50, wide.expansions + " expansions");
  }
}
