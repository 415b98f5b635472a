package tern.engine.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.diff.GraphDiff;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.PlainSearch;
import tern.engine.explore.StateGraph;
import tern.engine.reflect.Immutability;
import tern.engine.reflect.StructuralHash;
import tern.engine.store.Footprint;
import tern.engine.system.Question;
import tern.harness.StateMachine;

/// A state machine that is stored by component has the same graph as in a plain search.
class StateVectorCodecTest {
  private static final int SIDE = 12;

  /// Two counters below `SIDE`, in a state of any shape.
  private static class Grid<S> implements StateMachine<S, String> {
    private final BiFunction<Integer, Integer, S> shape;
    private final Map<S, List<Integer>> counters = new ConcurrentHashMap<>();

    Grid(BiFunction<Integer, Integer, S> shape) {
      this.shape = shape;
    }

    private S at(int x, int y) {
      var state = shape.apply(x, y);
      counters.putIfAbsent(state, List.of(x, y));
      return state;
    }

    @Override
    public S initial() {
      return at(0, 0);
    }

    @Override
    public List<Step<S, String>> steps(S state) {
      var now = counters.getOrDefault(state, List.of());
      int x = now.getFirst();
      int y = now.getLast();
      return List.of(
          new Step<>("X", at((x + 1) % SIDE, y)),
          new Step<>("Y", at(x, (y + 1) % SIDE)),
          new Step<>("Stay", state));
    }
  }

  private static <S, E> StateGraph<S, E> explore(NodeSystem<S, ?, ?, E> system, int threads) {
    return new Explorer(threads).explore(system, List.of(), Limits.NONE, ExploreProgress.NONE);
  }

  /// Compares the searches, and returns the number of values that the explorer has stored.
  private static <S> long assertSameGraph(NodeSystem<S, ?, ?, ?> system) {
    var plain = new PlainSearch<>(system, 10_000);
    var graph = explore(system, 3);
    var states = IntStream.range(0, graph.size()).mapToObj(graph::state).toList();
    assertEquals(List.copyOf(plain.parents.keySet()), states);
    assertEquals(
        List.copyOf(plain.parents.values()),
        IntStream.range(0, graph.size()).mapToObj(it -> states.get(graph.parent(it))).toList());
    assertEquals(plain.actions, graph.actionCounts());
    assertEquals(plain.failures, graph.failures().keySet());
    return footprint(graph, "node values");
  }

  private static long footprint(StateGraph<?, ?> graph, String name) {
    return graph.footprints().stream()
        .filter(it -> it.part().equals(name))
        .mapToLong(Footprint::entries)
        .sum();
  }

  private static <S> long stored(BiFunction<Integer, Integer, S> shape) {
    return assertSameGraph(new Grid<>(shape));
  }

  private record Pair<A, B>(@Nullable A first, @Nullable B second) {}

  private record Point(int x, long y) {}

  private record Boxed(@Nullable Point point) {}

  @Test
  void aMachineStoresEachComponentOnceAndCachesNoStep() {
    assertEquals(2 * SIDE, stored(Point::new));
    assertEquals(2 * SIDE, stored((x, y) -> new Boxed(new Point(x, y))));
    assertEquals(2 * SIDE, stored((x, y) -> new Pair<>(Set.of(x), new HashSet<>(Set.of(y)))));
    assertEquals(2 * SIDE, stored((x, y) -> new Pair<>(x == 0 ? null : x, y == 1 ? null : y)));
    assertEquals(0, footprint(explore(new Grid<>(Point::new), 1), "steps of one node"));
  }

  @Test
  void differentCollectionsWithTheSameElementsAreDifferentStates() {
    stored((x, y) -> {
      var kinds = List.of(Set.of(x), List.of(x), Map.of(x, 0), List.of(x, 0), List.of(0, x, 1));
      return new Pair<>(kinds.get(y % 5), List.of(y / 5));
    });
  }

  private sealed interface Phase {}

  private record Even(int x, int y) implements Phase {}

  private record Odd(int x, int y) implements Phase {}

  private record Done() implements Phase {}

  @Test
  void statesMayHaveAnyShape() {
    stored((x, y) -> x + SIDE * y);
    stored((x, y) -> List.of(x, y));
    stored((x, y) -> x % 2 == 0 ? new Even(x / 2, y) : new Odd(x / 2, y));
    stored((x, y) -> x + y == 0 ? new Done() : new Odd(x, y));
    stored((x, y) -> new Boxed(x + y == 1 ? null : new Point(x, y)));
    stored((x, y) -> new Pair<>(x == 0 ? new Point(0, y) : "x" + x, y));
  }

  private record Doubled(int x, int y) {
    Doubled {
      x = 2 * x;
    }
  }

  private record Checked(int x, Set<Integer> y) {
    Checked {
      if (x < 0) {
        throw new IllegalArgumentException("negative");
      }
      x = x > 5 ? -x : x;
      y = Set.copyOf(y);
    }
  }

  private record Logged(int x, List<Integer> log) {
    Logged {
      log.add(-1);
    }
  }

  private record Hidden(int x, int y) {
    @Override
    @SuppressWarnings("UnusedMethod") // the explorer must not use it
    public int x() {
      return 0;
    }
  }

  @Test
  void constructorsAndAccessorsMayRunCode() {
    stored(Doubled::new);
    stored((x, y) -> new Checked(x, new HashSet<>(Set.of(y))));
    stored((x, y) -> new Logged(x, new ArrayList<>(List.of(y))));
    stored(Hidden::new);
  }

  /// A record that ignores a component, with an `equals` that is final like a generated one.
  private record View(int seen, int ignored) {
    @Override
    public final boolean equals(Object other) {
      return other instanceof View view && seen == view.seen;
    }

    @Override
    public final int hashCode() {
      return seen;
    }
  }

  @SuppressWarnings("serial")
  private static final class Bag extends ArrayList<Integer> {
    Bag(int x, int y) {
      super(List.of(x, y));
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Bag bag && bag.containsAll(this) && containsAll(bag);
    }

    @Override
    public int hashCode() {
      return get(0) + get(1);
    }
  }

  @Test
  void aHandWrittenEqualsDecidesWhichStatesAreEqual() {
    assertEquals(SIDE, explore(new Grid<>(View::new), 1).size());
    assertEquals(SIDE * (SIDE + 1) / 2, explore(new Grid<>(Bag::new), 1).size());
  }

  @Test
  void aStateKeepsTheFieldsThatEqualsIgnores() {
    assertKeeps((x, y) -> List.of(new View(x, y)));
    assertKeeps((x, y) ->
        Collections.unmodifiableSet(new LinkedHashSet<>(y < 3 ? List.of(x, -1) : List.of(-1, x))));
  }

  @Test
  void aCollectionKeepsItsOrderIfAnEqualOneHasAnother() {
    assertKeeps(
        (x, y) -> y < 3 ? new TreeSet<>(List.of(x, -1)) : new LinkedHashSet<>(List.of(x, -1)));
    assertKeeps((x, y) -> {
      var sorted = new TreeMap<Integer, Integer>(y < 3 ? null : Comparator.reverseOrder());
      sorted.putAll(Map.of(x, 0, -1, 0));
      return sorted;
    });
  }

  private static void assertKeeps(BiFunction<Integer, Integer, Object> part) {
    var grid = new Grid<>((x, y) -> new Pair<>(part.apply(x, y), y));
    var graph = explore(grid, 1);
    assertEquals(
        new PlainSearch<>(grid, 10_000).parents.keySet().toString(),
        IntStream.range(0, graph.size()).mapToObj(it -> graph.path(it).last()).toList().toString());
  }

  private record Wide(
      int a0,
      int a1,
      int a2,
      int a3,
      int a4,
      int a5,
      int a6,
      int a7,
      int a8,
      int a9,
      int b0,
      int b1,
      int b2,
      int b3,
      int b4,
      int b5,
      int b6,
      int b7,
      int b8,
      int b9,
      int c0,
      int c1,
      int c2,
      int c3,
      int c4,
      int c5,
      int c6,
      int c7,
      int c8,
      int c9,
      int d0,
      int d1,
      int d2,
      int d3,
      int d4,
      int d5,
      int d6,
      int d7,
      int d8,
      int d9,
      int e0,
      int e1,
      int e2,
      int e3,
      int e4,
      int e5,
      int e6,
      int e7,
      int e8,
      int e9,
      int f0,
      int f1,
      int f2,
      int f3,
      int f4,
      int f5,
      int f6,
      int f7,
      int f8,
      int f9,
      int g0,
      int g1,
      int g2,
      int g3,
      int g4,
      int g5,
      int g6,
      int g7,
      int g8,
      int g9) {}

  @Test
  void aRecordMayHaveSeventyComponents() {
    long stored =
        stored((x, y) ->
            new Wide(
                x, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
                0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
                0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, y));
    assertEquals(2 * SIDE + 68, stored);
  }

  /// Overrides the methods of [NodeSystem] that a single node without channels can use.
  private static class Overriding extends Grid<Point> {
    Overriding() {
      super(Point::new);
    }

    @Override
    public List<Move<Point, Void, String>> moves(int node, Point state) {
      var moves = new ArrayList<>(super.moves(node, state));
      moves.addFirst(new Move<>("Tell", state, List.of(new Effect.Tell<>(0, 3)), Move.FREE, false));
      return moves;
    }

    @Override
    public Point told(int node, Point state, Object note) {
      return state.x == 0 && state.y == 1 ? initial() : state;
    }

    @Override
    public Optional<String> failure(Point state) {
      return Optional.of("Corner").filter(name -> state.x + state.y == 9);
    }

    @Override
    public boolean isQuiet(Point state) {
      return state.x == 0;
    }
  }

  @Test
  void aMachineMayOverrideTheMethodsOfANodeSystem() {
    assertSameGraph(new Overriding());
    var cursor = explore(new Overriding(), 1).cursor();
    var steps = new ArrayList<String>();
    cursor.go(2);
    cursor.forEachStep((event, fair, to) -> steps.add(cursor.event(event) + " " + fair + " " + to));
    assertEquals(List.of("X true 4", "Y true 5", "Stay true 2", "Tell false 0"), steps);
    assertTrue(cursor.isQuiet());
    cursor.go(1);
    assertFalse(cursor.isQuiet());
  }

  @Test
  void graphsCanBeComparedHoweverTheyAreStored() {
    var ofNode =
        new Question<Point, Point>("X", Question.Kind.REACH, new Question.OfNode<>(it -> it.x > 0));
    var whole =
        new Explorer(1)
            .explore(new Grid<>(Point::new), List.of(ofNode), Limits.NONE, ExploreProgress.NONE);
    var split = explore(new Grid<>(Point::new), 1);
    var shifted = explore(new Grid<>((x, y) -> new Point(x + 1, y)), 1);
    assertEquals(List.of(), GraphDiff.of(whole, split).changes());
    assertEquals(List.of(), GraphDiff.of(split, whole).changes());
    for (var graph : List.of(whole, split)) {
      assertEquals(SIDE, GraphDiff.of(shifted, graph).left().statesAlone());
      assertEquals(SIDE, GraphDiff.of(graph, shifted).left().statesAlone());
    }
  }

  @Test
  void stepsThatDifferWhenTheyAreRecomputedAreRefused() {
    var offset = new AtomicInteger();
    var graph = explore(new Grid<>((x, y) -> new Point(x + offset.get(), y)), 1);
    offset.set(SIDE);
    var mistake =
        assertThrows(InvalidProtocolException.class, () -> graph.forEachStep(1, (event, to) -> {}));
    assertEquals(
        "the protocol returns different steps on each call, after X; keep its methods pure",
        mistake.getMessage());
  }

  @Test
  void setsAndMapsHaveDistinctHashesWhateverTheirClass() {
    Function<Integer, Set<Integer>> subset =
        bits ->
            IntStream.range(0, 12)
                .filter(it -> (bits >> it & 1) != 0)
                .boxed()
                .collect(Collectors.toSet());
    var sets = IntStream.range(0, 1 << 12).boxed().map(subset).toList();
    var maps =
        sets.stream()
            .map(set -> set.stream().collect(Collectors.toMap(it -> it, it -> it)))
            .toList();
    assertEquals(sets.size(), sets.stream().map(StructuralHash::hash).distinct().count());
    assertEquals(maps.size(), maps.stream().map(StructuralHash::hash).distinct().count());
    sets.forEach(
        set -> assertEquals(StructuralHash.hash(set), StructuralHash.hash(Set.copyOf(set))));
    maps.forEach(
        map -> assertEquals(StructuralHash.hash(map), StructuralHash.hash(Map.copyOf(map))));
  }

  private sealed interface Note {}

  private record Plain(int number) implements Note {}

  private record Holding(Set<Integer> numbers) implements Note {}

  private record Declared(Map<Integer, Even> flat, List<Note> deep) {}

  @Test
  void aDeclaredTypeHidesNoModifiablePart() {
    var flat = Map.of(1, new Even(1, 1));
    assertTrue(Immutability.isConstant(new Declared(flat, List.of(new Holding(Set.of())))));
    assertFalse(Immutability.isConstant(new Declared(flat, List.of(new Holding(new HashSet<>())))));
    assertFalse(
        Immutability.isConstant(
            new Declared(new ConcurrentHashMap<>(flat), List.of(new Plain(1)))));
  }
}
