package tern.examples;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.examples.TwoPhaseCommit.Message.Prepared;
import tern.examples.TwoPhaseCommit.State;
import tern.examples.actors.TwoPhase;
import tern.harness.Check;

class SymmetryTest {
  /// Numbers the managers in the order of everything that the state holds about them.
  private static State sorted(State state) {
    var order =
        state.rmState().keySet().stream()
            .sorted(
                comparing((Integer rm) -> state.rmState().get(rm))
                    .thenComparing(state.tmPrepared()::contains)
                    .thenComparing(rm -> state.msgs().contains(new Prepared(rm))))
            .toList();
    Function<Integer, Integer> name = rm -> order.indexOf(rm) + 1;
    return new State(
        order.stream().collect(toMap(name, state.rmState()::get)),
        state.tmState(),
        state.tmPrepared().stream().map(name).collect(toSet()),
        state.msgs().stream()
            .map(it -> it instanceof Prepared(int rm) ? new Prepared(name.apply(rm)) : it)
            .collect(toSet()));
  }

  @Test
  @Tag("exhaustive")
  void eightManagersHave1461States() {
    var result = Check.of(new TwoPhaseCommit(8)).symmetry(SymmetryTest::sorted).requireHolds();
    assertEquals(1461, result.states());
  }

  @Test
  void actorsHaveAsManyStatesAsTheStateMachine() {
    var machine = Check.of(new TwoPhaseCommit(4)).symmetry(SymmetryTest::sorted).run();
    assertEquals(
        machine.states(),
        Check.of(new TwoPhase(4, 0, false)).symmetry().skip("NobodyWaits").requireHolds().states());
  }
}
