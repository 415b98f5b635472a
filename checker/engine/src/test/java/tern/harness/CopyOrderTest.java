package tern.harness;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static java.time.DayOfWeek.SUNDAY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.checker.engine.Step;

/// Tests that the order of a set or map from [Copy] depends only on its elements.
class CopyOrderTest {
  private record Shift(DayOfWeek day, Set<String> staff) {}

  static Stream<List<Object>> orders() {
    return Stream.of(
        List.of(-1, 2, 10, 33),
        List.of("Aa", "BB", "ann", "bob"),
        List.of(MONDAY, FRIDAY, SUNDAY),
        List.of(
            new Shift(MONDAY, Set.of("ann", "cid")),
            new Shift(MONDAY, Set.of("bob")),
            new Shift(FRIDAY, Set.of()),
            new Shift(SUNDAY, Set.of())));
  }

  @ParameterizedTest
  @MethodSource("orders")
  void everyWayToTheSameElementsGivesOneOrder(List<Object> order) {
    var random = new Random(1);
    for (int i = 0; i < 20; i++) {
      var shuffled = new ArrayList<>(order);
      Collections.shuffle(shuffled, random);
      Set<Object> set = Set.of('x');
      Map<Object, Integer> map = Map.of('x', -1);
      for (var it : shuffled) {
        set = Copy.with(set, it);
        map = Copy.with(map, it, order.indexOf(it));
      }
      assertEquals(order, List.copyOf(Copy.without(set, 'x')));
      assertEquals(order, Copy.without(map, 'x').values().stream().map(order::get).toList());
      assertEquals(order, List.copyOf(Copy.with(Set.copyOf(shuffled), order.getFirst())));
      assertEquals(order, List.copyOf(Copy.without(Set.copyOf(shuffled), 'x')));
    }
  }

  @Test
  void objectsWithoutAnOrderAreStillKept() {
    var one = new Object();
    var other = new Object();
    var both = Copy.with(Set.of(one), other);
    assertEquals(Set.of(one, other), both);
    assertEquals(Set.of(other), Copy.without(both, one));
  }

  @Test
  void serialisationKeepsTheOrder() throws IOException, ClassNotFoundException {
    var map = Copy.with(Map.of(SUNDAY, 7, MONDAY, 1), FRIDAY, 5);
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(map);
    }
    var read =
        (Map<?, ?>)
            new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    assertEquals(map, read);
    assertEquals(List.of(1, 5, 7), List.copyOf(read.values()));
  }

  private record Election(Set<String> votes, String leader) {
    List<Step<Election, Object>> steps() {
      return votes.size() == 2
          ? Machine.go(new Election(votes, votes.iterator().next()))
          : Stream.of("bob", "ann")
              .map(it -> new Step<Election, Object>(it, new Election(Copy.with(votes, it), "")))
              .toList();
    }
  }

  @Test
  void aProtocolMayElectTheFirstVoter() {
    var machine = new Machine<>(new Election(Set.of(), ""), Election::steps);
    var check = Check.of(machine).always("NotBob", it -> !it.leader.equals("bob"));
    assertEquals(5, check.requireHolds().states());
  }
}
