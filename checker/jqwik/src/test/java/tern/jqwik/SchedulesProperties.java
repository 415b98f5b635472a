package tern.jqwik;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.harness.Fuzz;
import tern.harness.StateMachine;

class SchedulesProperties {
  private record Counter() implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer n) {
      var up = new Step<>("Up", n + 1);
      return n == 0 ? List.of(up) : List.of(up, new Step<>("Down", n - 1));
    }
  }

  /// Appends to a list, and from the 30th element on changes the list in place.
  private record Appender() implements StateMachine<List<Integer>, String> {
    @Override
    public List<Integer> initial() {
      return List.of();
    }

    @Override
    public List<Step<List<Integer>, String>> steps(List<Integer> list) {
      var next = list.size() < 30 ? new ArrayList<>(list) : list;
      next.add(0);
      return List.of(new Step<>("Add", next));
    }
  }

  @Example
  void aStateThatIsChangedInPlaceIsAnError() {
    var generator = Schedules.of(new Appender()).generator(1);
    assertThrows(InvalidProtocolException.class, () -> generator.next(new Random(1)));
  }

  @Property(tries = 20)
  void aScheduleShrinksToShorterOnesThatReplay(@ForAll long seed) {
    var fuzz = Fuzz.of(new Counter());
    var generator = Schedules.of(fuzz, 12).generator(1);
    var sample = generator.next(new Random(seed));
    assertEquals(sample.value(), generator.next(new Random(seed)).value());
    assertEquals(12, sample.value().steps().size());
    var shorter = sample.shrink().toList();
    assertFalse(shorter.isEmpty());
    for (var it : shorter) {
      assertTrue(it.distance().compareTo(sample.distance()) < 0);
      assertEquals(it.value().states(), fuzz.replay(it.value().steps()).states());
    }
  }
}
