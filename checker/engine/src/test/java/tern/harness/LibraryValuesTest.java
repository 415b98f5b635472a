package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.vavr.collection.PriorityQueue;
import io.vavr.control.Either;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;

/// Tests states and messages that hold the values of other libraries.
class LibraryValuesTest {
  private record State<C>(C content) {}

  /// Returns a machine that can apply `add` to its content with each number up to `count`.
  private static <C> Machine<State<C>> adding(C empty, int count, BiFunction<C, Integer, C> add) {
    return new Machine<>(
        new State<>(empty),
        state ->
            IntStream.rangeClosed(1, count)
                .mapToObj(it ->
                    new Step<State<C>, Object>(
                        "Add(" + it + ")", new State<>(add.apply(state.content, it))))
                .toList());
  }

  private static void assertRefused(String text, Executable check) {
    var message = String.valueOf(assertThrows(InvalidProtocolException.class, check).getMessage());
    assertTrue(message.contains(text), message);
  }

  @Test
  void theOrderOfAMultimapIsNotLost() {
    var machine =
        adding(
            ImmutableListMultimap.<Integer, String>of(),
            2,
            (all, client) ->
                all.containsKey(client)
                    ? all
                    : ImmutableListMultimap.<Integer, String>builder()
                        .putAll(all)
                        .put(client, "write")
                        .build());
    var check =
        Check.of(machine)
            .always("OneIsFirst", it -> !it.content.keySet().asList().equals(List.of(2, 1)));
    assertEquals(2, check.run().violations().getFirst().path().length());
  }

  @Test
  void aSetOfScalaMayBecomeATrie() {
    scala.collection.immutable.Set<Integer> empty = scala.collection.immutable.Set$.MODULE$.empty();
    var machine = adding(empty, 5, (set, it) -> set.incl(it).<Integer>toSet());
    var result = Check.of(machine).always("Bounded", it -> it.content.size() <= 5).requireHolds();
    assertEquals(32, result.states());
    assertEquals(List.of(), result.warnings());
    Fuzz.of(machine).always("Bounded", it -> it.content.size() <= 5).events(500).requireHolds();
  }

  @Test
  void aMessageOfProtocolBuffersIsReadByItsEncoding() {
    var machine =
        adding(
            Struct.getDefaultInstance(),
            2,
            (all, it) -> all.toBuilder().putFields("key" + it, Value.getDefaultInstance()).build());
    assertEquals(4, Check.of(machine).always("True", it -> true).requireHolds().states());
    Fuzz.of(machine).always("True", it -> true).events(2_000).requireHolds();
  }

  private static final AtomicInteger COMPARISONS = new AtomicInteger();

  /// A number that counts how often it is compared.
  private record Slot(int number) {
    @Override
    public boolean equals(@Nullable Object other) {
      COMPARISONS.incrementAndGet();
      return other instanceof Slot it && number == it.number;
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  @Test
  void theMapsOfVavrWithOneHashCodeAreNotComparedWithEachOther() {
    var identity = io.vavr.collection.HashMap.tabulate(6, it -> io.vavr.Tuple.of(it, new Slot(it)));
    var machine =
        adding(
            identity,
            5,
            (map, it) -> map.put(it, map.get(it - 1).get()).put(it - 1, map.get(it).get()));
    var result = Check.of(machine).always("True", it -> true).threads(1).requireHolds();
    assertEquals(720, result.states());
    assertTrue(COMPARISONS.get() < 20 * 720 * 5, COMPARISONS::toString);
  }

  @Test
  void theComparatorOfAPriorityQueueIsNotLost() {
    record Scheduler() implements Actor<PriorityQueue<Integer>, Integer> {
      @Override
      public PriorityQueue<Integer> start(Context<Integer> me) {
        me.send(me.self(), 1);
        me.send(me.self(), 2);
        boolean newestFirst = me.choose(List.of(false, true));
        return PriorityQueue.empty(
            newestFirst ? Comparator.reverseOrder() : Comparator.<Integer>naturalOrder());
      }

      @Override
      public PriorityQueue<Integer> receive(
          PriorityQueue<Integer> jobs, Address from, Integer job, Context<Integer> me) {
        return jobs.enqueue(job);
      }
    }
    ActorSystem<Integer> system =
        actors -> {
          var scheduler = actors.add("scheduler", new Scheduler());
          actors.always(
              "OldestFirst",
              it -> it.state(scheduler).size() < 2 || it.state(scheduler).head() == 1);
        };
    assertEquals(2, Check.of(system).run().violations().getFirst().path().length());
    assertFalse(Fuzz.of(system).seed(1).events(200).run().holds());
  }

  /// Returns three interchangeable voters, and a counter that keeps their addresses.
  private static <T> ActorSystem<String> voting(T none, BiFunction<T, Address, T> count) {
    record Voter() implements Actor<Boolean, String> {
      @Override
      public Boolean start(Context<String> me) {
        me.send(me.address("counter"), "Yes");
        return true;
      }

      @Override
      public Boolean receive(Boolean state, Address from, String message, Context<String> me) {
        return state;
      }
    }
    record Counter<T>(T none, BiFunction<T, Address, T> count) implements Actor<T, String> {
      @Override
      public T start(Context<String> me) {
        return none;
      }

      @Override
      public T receive(T tally, Address from, String vote, Context<String> me) {
        return count.apply(tally, from);
      }
    }
    return system -> {
      system.add("counter", new Counter<>(none, count));
      system.addSymmetric("voter", 3, new Voter());
      system.always("True", world -> true);
    };
  }

  @Test
  void symmetryRenamesTheAddressesInASetOfGuava() {
    record Tally(ImmutableSet<Address> from) {}
    var system =
        voting(
            new Tally(ImmutableSet.of()),
            (it, from) ->
                new Tally(ImmutableSet.<Address>builder().addAll(it.from).add(from).build()));
    assertEquals(4, Check.of(system).symmetry().requireHolds().states());
  }

  @Test
  void symmetryRefusesAnAddressThatItCannotRename() {
    List<Function<Address, Object>> wrappers =
        List.of(Either::left, it -> ImmutableListMultimap.of(0, it));
    for (var wrap : wrappers) {
      var system = LibraryValuesTest.<Object>voting(0, (it, from) -> wrap.apply(from));
      assertRefused("cannot rename the addresses in a", Check.of(system).symmetry()::run);
    }
  }

  /// A container whose content Tern cannot see.
  private static final class Hidden {
    private final transient List<Integer> all;

    Hidden(List<Integer> all) {
      this.all = all;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Hidden it && all.equals(it.all);
    }

    @Override
    public int hashCode() {
      return all.hashCode();
    }
  }

  /// A container with an inner node that must not be hashed.
  private static final class Trie {
    private final Object node = new Node();

    private static final class Node {
      @Override
      public boolean equals(@Nullable Object other) {
        return other instanceof Node;
      }

      @Override
      public int hashCode() {
        throw new UnsupportedOperationException();
      }
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Trie it && node.equals(it.node);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  @Test
  void aValueThatCannotBeReadIsRefusedByNameAndIsNoViolation() {
    for (var value : List.of(new Hidden(new ArrayList<>()), new Trie())) {
      var machine = LibraryValuesTest.<Object>adding(0, 1, (old, it) -> value);
      var text = value.getClass().getSimpleName();
      assertRefused(text, () -> Check.of(machine).always("True", it -> true).run());
      assertRefused(text, () -> Fuzz.of(machine).always("True", it -> true).events(10).run());
    }
  }

  @Test
  void anArrayInTheInitialStateIsNamed() {
    @SuppressWarnings("ArrayRecordComponent") // the mistake to find
    record Clocks(int leader, int[] clock) {}
    var machine =
        new StateMachine<Clocks, String>() {
          @Override
          public Clocks initial() {
            return new Clocks(0, new int[2]);
          }

          @Override
          public List<Step<Clocks, String>> steps(Clocks now) {
            return List.of();
          }
        };
    assertRefused("int[] in Clocks.clock, which is compared by identity", () -> Check.of(machine));
  }
}
