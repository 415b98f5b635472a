package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableTable;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.vavr.Tuple;
import io.vavr.control.Either;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;
import tern.checker.engine.Step;

/// Compares [Check] with a plain search that keeps all values apart, on generated machines whose
/// states have each kind of container.
@Tag("seeded")
class ContainerProperties {
  private static final int ELEMENTS = 4;
  private static final int PHASES = 3;

  /// A way to keep distinct numbers.
  private record Kind<C>(
      String name, Function<List<Integer>, C> of, Function<C, Iterable<Integer>> elements) {
    @SuppressWarnings("unchecked")
    List<Integer> read(Object container) {
      var all = new ArrayList<Integer>();
      elements.apply((C) container).forEach(all::add);
      return all;
    }
  }

  /// A class whose `equals` ignores the order of its list.
  private static final class Bag {
    private final List<Integer> all;

    Bag(List<Integer> all) {
      this.all = List.copyOf(all);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Bag it && Set.copyOf(all).equals(Set.copyOf(it.all));
    }

    @Override
    public int hashCode() {
      return Set.copyOf(all).hashCode();
    }
  }

  /// A class whose `equals` ignores the field with the order.
  private record Noted(Set<Integer> members, List<Integer> arrivals) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Noted it && members.equals(it.members);
    }

    @Override
    public int hashCode() {
      return members.hashCode();
    }
  }

  /// A user's list that ignores its order.
  private static final class Pile extends ArrayList<Integer> {
    private static final long serialVersionUID = 1;

    Pile(List<Integer> all) {
      super(all);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Pile it && size() == it.size() && containsAll(it);
    }

    @Override
    public int hashCode() {
      return size();
    }
  }

  private static final List<Kind<?>> KINDS =
      List.of(
          new Kind<>("List", List::copyOf, it -> it),
          new Kind<>("LinkedHashSet", LinkedHashSet::new, it -> it),
          new Kind<>("view", it -> Collections.unmodifiableSet(new LinkedHashSet<>(it)), it -> it),
          new Kind<>("TreeSet", ContainerProperties::sortedByFirst, it -> it),
          new Kind<>("LinkedHashMap", ContainerProperties::map, Map::keySet),
          new Kind<>("Optional", it -> Optional.of(new LinkedHashSet<>(it)), Optional::orElseThrow),
          new Kind<>(
              "Map.of",
              it -> Map.of(0, new LinkedHashSet<>(it)),
              it -> it.getOrDefault(0, new LinkedHashSet<>())),
          new Kind<>("Bag", Bag::new, it -> it.all),
          new Kind<>("Noted", it -> new Noted(Set.copyOf(it), List.copyOf(it)), Noted::arrivals),
          new Kind<>("Pile", Pile::new, it -> it),
          new Kind<>("vavr Vector", io.vavr.collection.Vector::ofAll, it -> it),
          new Kind<>("vavr HashSet", io.vavr.collection.HashSet::ofAll, it -> it),
          new Kind<>("vavr LinkedHashSet", io.vavr.collection.LinkedHashSet::ofAll, it -> it),
          new Kind<>(
              "vavr TreeSet", it -> io.vavr.collection.TreeSet.ofAll(order(it), it), it -> it),
          new Kind<>(
              "vavr PriorityQueue",
              it -> io.vavr.collection.PriorityQueue.ofAll(order(it), it),
              it -> it),
          new Kind<>(
              "vavr LinkedHashMap",
              it -> io.vavr.collection.LinkedHashMap.ofAll(map(it)),
              it -> it.keysIterator()),
          new Kind<>(
              "vavr Multimap",
              it -> io.vavr.collection.LinkedHashMultimap.withSeq().ofAll(map(it)),
              it -> it.iterator().map(pair -> pair._1())),
          new Kind<>(
              "vavr Tuple",
              it -> Tuple.of(0, Either.left(new LinkedHashSet<>(it))),
              it -> it._2().getLeft()),
          new Kind<>("Guava Set", ImmutableSet::copyOf, it -> it),
          new Kind<>("Guava Map", it -> ImmutableMap.copyOf(map(it)), Map::keySet),
          new Kind<>("Guava Multiset", ImmutableMultiset::copyOf, it -> it),
          new Kind<>(
              "Guava Multimap",
              it -> ImmutableListMultimap.copyOf(map(it).entrySet()),
              it -> it.keySet()),
          new Kind<>("Guava Table", ContainerProperties::table, it -> it.rowKeySet()),
          new Kind<>(
              "Scala Set",
              it -> CollectionConverters.asScala(it).<Integer>toSet(),
              it -> CollectionConverters.asJava(it)),
          new Kind<>(
              "Protocol Buffers",
              ContainerProperties::struct,
              it -> it.getFieldsMap().keySet().stream().map(Integer::valueOf).toList()));

  /// Returns an order that depends on the first element.
  private static Comparator<Integer> order(List<Integer> all) {
    return all.isEmpty() || all.getFirst() % 2 == 0
        ? Comparator.naturalOrder()
        : Comparator.reverseOrder();
  }

  private static Set<Integer> sortedByFirst(List<Integer> all) {
    var set = new TreeSet<>(order(all));
    set.addAll(all);
    return set;
  }

  private static Map<Integer, Integer> map(List<Integer> keys) {
    var map = new LinkedHashMap<Integer, Integer>();
    keys.forEach(it -> map.put(it, 0));
    return map;
  }

  private static ImmutableTable<Integer, Integer, Integer> table(List<Integer> rows) {
    var table = ImmutableTable.<Integer, Integer, Integer>builder();
    rows.forEach(it -> table.put(it, 0, 0));
    return table.buildOrThrow();
  }

  private static Struct struct(List<Integer> keys) {
    var struct = Struct.newBuilder();
    keys.forEach(it -> struct.putFields(it.toString(), Value.getDefaultInstance()));
    return struct.build();
  }

  private record State(int phase, Object container) {}

  /// A machine that adds and removes numbers. If `readsOrder`, some of its decisions depend on
  /// their order.
  private record Generated(Kind<?> kind, long seed, boolean readsOrder)
      implements StateMachine<State, String> {
    @Override
    public State initial() {
      return new State(0, kind.of.apply(List.of()));
    }

    private int decide(State state, int question, int bound) {
      var all = kind.read(state.container);
      if (!readsOrder || new Random(seed * 31 + question).nextInt(4) > 0) {
        Collections.sort(all);
      }
      long key = List.of(seed, question, state.phase, all).hashCode();
      return new Random(key * 0x9E3779B97F4A7C15L).nextInt(bound);
    }

    @Override
    public List<Step<State, String>> steps(State state) {
      return IntStream.range(0, ELEMENTS)
          .filter(it -> decide(state, it, 4) > 0)
          .mapToObj(it -> {
            var all = kind.read(state.container);
            if (!all.remove(Integer.valueOf(it))) {
              all.add(it);
            }
            var next = new State(decide(state, ELEMENTS + it, PHASES), kind.of.apply(all));
            return new Step<>("Toggle(" + it + ")", next);
          })
          .toList();
    }

    boolean isSafe(State state) {
      return decide(state, -1, 40) > 0;
    }

    /// Returns the length of a shortest path to an unsafe state.
    Optional<Integer> plainSearch() {
      var seen = new HashSet<Object>();
      var queue = new ArrayDeque<>(List.of(Map.entry(initial(), 0)));
      while (!queue.isEmpty()) {
        var at = queue.remove();
        if (!isSafe(at.getKey())) {
          return Optional.of(at.getValue());
        } else if (seen.add(List.of(at.getKey().phase, kind.read(at.getKey().container)))) {
          steps(at.getKey()).forEach(it -> queue.add(Map.entry(it.next(), at.getValue() + 1)));
        }
      }
      return Optional.empty();
    }
  }

  @Property(tries = 25)
  @Tag("exhaustive")
  void theVerdictIsThatOfASearchWithAllValuesApart(@ForAll long seed, @ForAll boolean readsOrder) {
    for (var kind : KINDS) {
      var machine = new Generated(kind, seed, readsOrder);
      var result =
          Check.of(machine).always("Safe", machine::isSafe).threads(1 + (int) (seed & 1)).run();
      var found = result.violations().stream().findFirst().map(Violation::path);
      assertEquals(machine.plainSearch(), found.map(it -> it.length()), kind.name);
      assertEquals(found.isEmpty(), result.holds(), kind.name);
      found.ifPresent(path -> {
        var state = machine.initial();
        for (var step : path.steps()) {
          state =
              machine.steps(state).stream()
                  .filter(it -> it.event().equals(step.event()))
                  .findFirst()
                  .orElseThrow()
                  .next();
          assertEquals(kind.read(state.container), kind.read(step.next().container), kind.name);
        }
      });
    }
  }
}
