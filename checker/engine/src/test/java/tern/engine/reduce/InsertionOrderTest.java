package tern.engine.reduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.run.Questions;
import tern.engine.system.Guard;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Copy;
import tern.harness.Fuzz;
import tern.harness.Machine;
import tern.harness.Property;
import tern.harness.Result;
import tern.harness.StateMachine;
import tern.harness.Verdict;

/// Equal values that hold more than `equals` compares hide no violation.
class InsertionOrderTest {
  private record State<T>(T waiting, int served) {}

  /// Clients 0 and 16 ask in either order, and then the one that `list` puts first is served. The
  /// two numbers collide in a `HashSet`.
  private record Queue<T>(
      Function<List<Integer>, T> build, Function<T, ? extends Collection<Integer>> list)
      implements StateMachine<State<T>, String> {
    @Override
    public State<T> initial() {
      return new State<>(build.apply(List.of()), -1);
    }

    @Override
    public List<Step<State<T>, String>> steps(State<T> state) {
      var waiting = List.copyOf(list.apply(state.waiting));
      if (waiting.size() == 2) {
        return List.of(new Step<>("Serve", new State<>(state.waiting, waiting.getFirst())));
      }
      return Stream.of(0, 16)
          .filter(it -> !waiting.contains(it))
          .map(it -> new Step<>("Ask" + it, new State<>(build.apply(Copy.with(waiting, it)), -1)))
          .toList();
    }

    @Override
    public List<Property<State<T>>> properties() {
      return List.of(Property.always("Priority", it -> it.served != 16));
    }
  }

  private static <T> Result<State<T>, String> fuzzAndCheck(Queue<T> queue) {
    assertFalse(Fuzz.of(queue).events(200).seed(1).threads(1).run().violations().isEmpty());
    return Check.of(queue).threads(1).run();
  }

  @Test
  void aViolationThatCannotBeShownWhileOrdersAreMergedDoesNotEndTheSearch() {
    var queue = new Queue<LinkedHashSet<Integer>>(LinkedHashSet::new, it -> it);
    var reported = new ArrayList<String>();
    var progress =
        new ExploreProgress() {
          @Override
          public void at(int states, int waiting, long transitions, int depth) {}

          @Override
          public void found(String violation, StateGraph<?, ?> graph) {
            reported.add(violation);
            if (reported.size() == 1) {
              throw new IllegalArgumentException("Serve is not enabled");
            }
          }
        };
    var unserved =
        List.of(Property.<State<LinkedHashSet<Integer>>>always("Unserved", it -> it.served < 0));

    new Explorer(1).explore(Guard.of(queue), Questions.of(unserved), Limits.NONE, progress);

    assertEquals(List.of("Unserved", "Unserved"), reported);
  }

  @Test
  void aViolationIsKeptIfTheSearchOfAllOrdersReachesItsLimit() {
    var members =
        new Machine<Set<Integer>>(
            new LinkedHashSet<>(),
            set -> {
              var steps = new ArrayList<Step<Set<Integer>, Object>>();
              set.stream().limit(1).forEach(it -> steps.add(new Step<>("Greet" + it, set)));
              for (int member = 0; member < 7; member++) {
                var next = new LinkedHashSet<>(set);
                if (next.add(member)) {
                  steps.add(new Step<>("Join" + member, next));
                }
              }
              return steps;
            });

    // With several threads, the order that is stored for a set need not be that of its trace.
    var result =
        Check.of(members).always("Room", it -> it.size() < 7).maxStates(200).threads(1).run();

    assertEquals(7, result.violations().getFirst().path().length());
    assertFalse(result.graph().complete());
  }

  private static <T> void assertFound(
      Function<List<Integer>, T> build, Function<T, ? extends Collection<Integer>> list) {
    var result = fuzzAndCheck(new Queue<>(build, list));
    assertEquals(
        List.of("Ask16", "Ask0", "Serve"),
        result.violations().getFirst().path().steps().stream().map(Step::event).toList());
    assertEquals(List.of(), result.warnings());
  }

  private static Set<Integer> linked(List<Integer> clients) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(clients));
  }

  @Test
  void anOrderThatTheProtocolReadsIsPartOfTheState() {
    assertFound(InsertionOrderTest::linked, it -> it);
    assertFound(CopyOnWriteArraySet::new, it -> it);
    assertFound(HashSet::new, it -> it);
    assertFound(
        clients -> {
          var map = new LinkedHashMap<Integer, String>();
          clients.forEach(it -> map.put(it, ""));
          return map;
        },
        Map::keySet);
  }

  @Test
  void anInsertionOrderIsPartOfTheStateAtAnyDepth() {
    assertFound(it -> Optional.of(linked(it)), Optional::orElseThrow);
    assertFound(it -> List.of(new State<>(linked(it), 0)), it -> it.getFirst().waiting);
    assertFound(it -> Set.of(linked(it)), it -> it.iterator().next());
    assertFound(it -> Map.of("", linked(it)), it -> it.values().iterator().next());
    assertFound(it -> Map.entry("", linked(it)), Map.Entry::getValue);
    assertFound(Holder::new, it -> it.clients);
  }

  @Test
  void aComparatorIsPartOfTheStateBeforeItHasSortedAnything() {
    var machine =
        new StateMachine<SortedSet<Integer>, String>() {
          @Override
          public SortedSet<Integer> initial() {
            return new TreeSet<>();
          }

          @Override
          public List<SortedSet<Integer>> initialStates() {
            return List.of(initial(), new TreeSet<>(Comparator.<Integer>reverseOrder()));
          }

          @Override
          public List<Step<SortedSet<Integer>, String>> steps(SortedSet<Integer> state) {
            var next = new TreeSet<>(state);
            next.addAll(List.of(1, 2));
            return List.of(new Step<>("Fill", next));
          }
        };
    assertFalse(
        Check.of(machine).always("Rising", it -> it.isEmpty() || it.first() == 1).run().holds());
  }

  @SuppressWarnings("FieldCanBeFinal")
  private static class Holder {
    Set<Integer> clients;

    Holder(List<Integer> clients) {
      this.clients = linked(clients);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Holder it && clients.equals(it.clients);
    }

    @Override
    public int hashCode() {
      return clients.hashCode();
    }
  }

  private static final class Larger extends Holder {
    final List<Integer> arrivals;

    Larger(List<Integer> clients) {
      super(clients.stream().sorted().toList());
      arrivals = clients;
    }
  }

  private record Counted(int size, List<Integer> arrivals) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Counted it && size == it.size && sum() == it.sum();
    }

    private int sum() {
      return arrivals.stream().mapToInt(it -> it).sum();
    }

    @Override
    public int hashCode() {
      return size;
    }
  }

  private record Indirect(int size, Set<Integer> clients) {
    @Override
    public boolean equals(@Nullable Object other) {
      Function<Indirect, Object> part = it -> it.clients;
      return other instanceof Indirect it
          && size == it.size
          && part.apply(this).equals(part.apply(it));
    }

    @Override
    public int hashCode() {
      return size;
    }
  }

  @Test
  void aFieldThatEqualsMayIgnoreIsPartOfTheStateIfItIsRead() {
    assertFound(Larger::new, it -> it.arrivals);
    assertFound(it -> new Counted(it.size(), it), Counted::arrivals);
    assertFound(it -> new Indirect(it.size(), linked(it)), Indirect::clients);
  }

  /// Adds numbers to a set in any order, and never reads that order.
  private record Subsets(int size) implements StateMachine<State<Set<Integer>>, Integer> {
    @Override
    public State<Set<Integer>> initial() {
      return new State<>(new LinkedHashSet<>(), 0);
    }

    @Override
    public List<Step<State<Set<Integer>>, Integer>> steps(State<Set<Integer>> state) {
      var steps = new ArrayList<Step<State<Set<Integer>>, Integer>>();
      for (int i = 0; i < size; i++) {
        var next = new LinkedHashSet<>(state.waiting);
        if (next.add(i)) {
          steps.add(new Step<>(i, new State<>(next, 0)));
        }
      }
      return steps;
    }
  }

  @Test
  void anOrderThatNothingReadsSplitsNoState() {
    var result = Check.of(new Subsets(4)).always("Any", it -> true).run();
    assertTrue(result.holds());
    assertEquals(16, result.states());
    assertEquals(List.of(), result.warnings());
  }

  @Test
  void aLimitOnStatesDoesNotApplyToTheTestOfAllOrders() {
    var result = Check.of(new Subsets(7)).always("Any", it -> true).maxStates(500).requireHolds();
    assertEquals(128, result.states());
    assertFalse(result.toString().contains("sample"), result::toString);
  }

  @Test
  void aPropertyMayReadTheOrder() {
    Function<State<Set<Integer>>, Boolean> reversed =
        it -> List.copyOf(it.waiting).equals(List.of(1, 0));
    assertFalse(Check.of(new Subsets(2)).always("Sorted", it -> !reversed.apply(it)).run().holds());
    var live = Check.of(new Subsets(2)).eventually("Sorted", it -> !reversed.apply(it)).run();
    assertEquals(Verdict.VIOLATED, live.verdict());
  }

  /// An actor that sends one of several lists of messages.
  private record Sender(List<List<Object>> choices) implements Actor<String, Object> {
    @Override
    public String start(Context<Object> me) {
      me.send(me.self(), "Go");
      return "";
    }

    @Override
    public String receive(String state, Address from, Object message, Context<Object> me) {
      me.choose(choices).forEach(it -> me.send(me.address("server"), it));
      return state;
    }
  }

  /// An actor that keeps the messages in the order of their arrival.
  private record Server() implements Actor<Set<Object>, Object> {
    @Override
    public Set<Object> start(Context<Object> me) {
      return new LinkedHashSet<>();
    }

    @Override
    public Set<Object> receive(
        Set<Object> state, Address from, Object message, Context<Object> me) {
      var next = new LinkedHashSet<>(state);
      next.addAll(message instanceof Set<?> all ? all : List.of(message));
      return next;
    }
  }

  private static ActorSystem<Object> actors(List<List<Object>> choices, boolean persistent) {
    return system -> {
      if (persistent) {
        system.persistent();
      } else {
        system.unordered();
      }
      system.add("client", new Sender(choices));
      var server = system.add("server", new Server());
      system.always("InOrder", it -> !List.copyOf(it.state(server)).equals(List.of(2, 1)));
    };
  }

  @Test
  void anInsertionOrderIsPartOfTheStatesAndMessagesOfActors() {
    Object rising = linked(List.of(1, 2));
    Object falling = linked(List.of(2, 1));
    List<List<List<Object>>> cases =
        List.of(
            List.of(List.of(1, 2)),
            List.of(List.of(rising), List.of(falling)),
            List.of(List.of(rising, falling)));
    for (var choices : cases) {
      assertFalse(Check.of(actors(choices, false)).run().holds());
      assertFalse(
          Fuzz.of(actors(choices, false))
              .events(200)
              .seed(1)
              .threads(1)
              .run()
              .violations()
              .isEmpty());
    }
    assertFalse(Check.of(actors(cases.get(1), true)).run().holds());
    var refusal =
        assertThrows(InvalidProtocolException.class, Check.of(actors(cases.getLast(), true))::run);
    assertTrue(
        refusal.toString().contains("a persistent network keeps only one"), refusal::toString);
  }

  @Test
  void renamingAddressesKeepsAnInsertionOrderAndAddsNone() {
    var a = new Address("client", 1, 0);
    var b = new Address("client", 2, 1);
    var swapped =
        AddressRenaming.rename(
            List.of(new LinkedHashSet<>(List.of(a, b))), it -> it.equals(a) ? b : a);
    assertEquals(List.of(b, a), List.copyOf(swapped.getFirst()));
    ActorSystem<Object> three =
        system -> {
          system.addSymmetric("client", 3, new Sender(List.of(List.of(1))));
          system.add(
              "server",
              new Actor<Set<Address>, Object>() {
                @Override
                public Set<Address> start(Context<Object> me) {
                  return Set.of();
                }

                @Override
                public Set<Address> receive(
                    Set<Address> state, Address from, Object message, Context<Object> me) {
                  return Copy.with(state, from);
                }
              });
        };
    var result = Check.of(three).always("Any", it -> true).symmetry().run();
    assertEquals(10, result.states());
  }
}
