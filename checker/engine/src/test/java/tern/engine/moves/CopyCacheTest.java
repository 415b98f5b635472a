package tern.engine.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.harness.Check;
import tern.harness.Copy;
import tern.harness.StateMachine;

final class CopyCacheTest {
  record State(
      Set<Integer> left, Set<Integer> right, Map<Integer, Integer> map, List<Integer> list) {}

  /// Uses every method of [Copy], and puts the same copies into different components.
  record Shuffling() implements StateMachine<State, Integer> {
    @Override
    public State initial() {
      return new State(Set.of(), Set.of(2), Map.of(), List.of());
    }

    @Override
    public List<Step<State, Integer>> steps(State s) {
      var next = new ArrayList<State>();
      for (int i = 0; i < 3; i++) {
        next.add(new State(Copy.with(s.left, i), s.right, Copy.without(s.map, i), s.list));
        next.add(new State(Copy.without(s.left, i), Copy.with(s.left, i), s.map, s.list));
        var list = s.list.size() < 2 ? Copy.with(s.list, i) : List.<Integer>of();
        next.add(new State(s.left, s.right, Copy.with(s.map, i, list.size() % 2), list));
      }
      return IntStream.range(0, next.size()).mapToObj(i -> new Step<>(i, next.get(i))).toList();
    }
  }

  @Test
  void aSearchWithTheCacheFindsTheStatesOfAPlainSearch() {
    var machine = new Shuffling();
    var plain = new HashSet<>(Set.of(machine.initial()));
    for (var open = new ArrayDeque<>(plain); !open.isEmpty(); ) {
      machine.steps(open.remove()).stream().map(Step::next).filter(plain::add).forEach(open::add);
    }
    var graph = Check.of(machine).run().graph();
    assertEquals(plain.size(), graph.size());
    assertEquals(
        plain, new HashSet<>(IntStream.range(0, graph.size()).mapToObj(graph::state).toList()));
  }

  @Test
  void aCopyIsReusedOnlyIfAnEqualElementCanStandInForItsOwn() {
    var cache = new CopyCache();
    List<Object> empty = List.of();
    assertSame(cache.during(() -> Copy.with(empty, 1)), cache.during(() -> Copy.with(empty, 1)));
    for (var mutable : List.of(new ArrayList<>(), new ArrayList<>())) {
      assertSame(mutable, cache.during(() -> Copy.with(empty, mutable)).getFirst());
    }
  }
}
