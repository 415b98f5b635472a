package tern.engine.actors;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.ReferenceActors.ADDRESSES;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Link;
import tern.checker.engine.Step;
import tern.engine.explore.StateGraph;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.RandomActor;
import tern.harness.ReferenceActors;
import tern.harness.ReferenceActors.Edge;
import tern.harness.ReferenceActors.Local;
import tern.harness.ReferenceActors.Route;
import tern.harness.ReferenceActors.State;
import tern.harness.ReferenceActors.Status;
import tern.harness.Result;
import tern.harness.Violation;
import tern.harness.World;

/// Compares [Check], its symmetry reduction and [Fuzz] with a naive search of [ReferenceActors], on
/// random systems with every kind of network and fault.
class ReferenceSearchTest {
  private static final int SEEDS = 30;
  private static final int MAX_STATES = 200;
  private static final int MAX_IN_FLIGHT = 2;
  private static final String LIVE = "Live";

  private static final Map<String, Predicate<State>> INVARIANTS =
      Map.of(
          "HubBelowTwo", it -> value(it, 0) < 2,
          "PeersAreClose", it -> Math.abs(value(it, 1) - value(it, 2)) < 2,
          "FewMessages", it -> it.inFlight() < 2);

  /// The predicate that must never stay false.
  private static boolean isLive(State state) {
    return value(state, 0) > 0 || state.inFlight() == 0;
  }

  private static int value(State state, int actor) {
    return state.actors().get(actor).value();
  }

  private static ReferenceActors draw(long seed) {
    var random = new SplittableRandom(seed);
    var network = List.of(Link.Kind.values()).get(random.nextInt(3));
    IntSupplier rare = () -> random.nextInt(5) == 0 ? 1 : 0;
    return new ReferenceActors(
        new RandomActor(random.nextLong()),
        new RandomActor(random.nextLong()),
        network,
        Map.ofEntries(
            Map.entry(RandomActor.BUDGET, random.nextInt(3)),
            Map.entry("losses", rare.getAsInt()),
            Map.entry("duplicates", network == Link.Kind.SET ? 0 : rare.getAsInt()),
            Map.entry("crashes", rare.getAsInt()),
            Map.entry("restarts", rare.getAsInt())));
  }

  /// The reference actors, declared through the public API as a user would declare them.
  private record Declared(ReferenceActors reference) implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      system.add("hub", reference.hub());
      var peers = system.addSymmetric("peer", 2, reference.peer());
      switch (reference.network()) {
        case FIFO -> system.ordered();
        case BAG -> system.unordered();
        case SET -> system.persistent();
      }
      system
          .budget(RandomActor.BUDGET, size(RandomActor.BUDGET))
          .loses(size("losses"))
          .duplicates(size("duplicates"))
          .crashes(size("crashes"), peers)
          .restarts(size("restarts"))
          .bound(world -> world.inFlight() <= MAX_IN_FLIGHT)
          .noDeadlock();
      INVARIANTS.forEach((name, test) -> system.always(name, world -> test.test(read(world))));
    }

    private int size(String budget) {
      return Objects.requireNonNull(reference.budgets().get(budget));
    }

    State read(World<Integer> world) {
      var values = world.states(Integer.class);
      var actors = new ArrayList<Local>();
      var channels = new HashMap<Route, List<Integer>>();
      for (var actor : ADDRESSES) {
        var status = Status.valueOf(ActorWorld.of(world).nodes.get(actor.node()).status().name());
        actors.add(new Local(values.get(actor.node()), world.timers(actor), status));
        ADDRESSES.forEach(to -> channels.put(new Route(actor, to), world.messages(actor, to)));
      }
      channels.values().removeIf(List::isEmpty);
      var left = reference.budgets().keySet().stream().collect(toMap(it -> it, world::left));
      return new State(actors, channels, left);
    }
  }

  /// A breadth-first search, which gives up after [#MAX_STATES].
  private static final class Search {
    final Map<State, List<Edge>> edges = new LinkedHashMap<>();

    /// The length of a shortest counterexample to each violated safety property.
    final Map<String, Integer> violated = new TreeMap<>();

    Search(ReferenceActors system) {
      var level = system.starts();
      for (int depth = 0; !level.isEmpty() && edges.size() <= MAX_STATES; depth++) {
        var next = new ArrayList<State>();
        for (var state : level) {
          if (!edges.containsKey(state)) {
            edges.put(state, isInside(state) ? system.steps(state) : List.of());
            from(state).forEach(edge -> next.add(edge.next()));
            test(state, depth);
          }
        }
        level = next;
      }
    }

    private static boolean isInside(State state) {
      return state.inFlight() <= MAX_IN_FLIGHT;
    }

    private void test(State state, int depth) {
      INVARIANTS.forEach((name, test) -> {
        if (!test.test(state)) {
          violated.putIfAbsent(name, depth);
        }
      });
      if (isInside(state) && from(state).stream().allMatch(it -> isIdle(state, it))) {
        violated.putIfAbsent("NoDeadlock", depth);
      }
    }

    private static boolean isIdle(State state, Edge edge) {
      return switch (edge.event().getClass().getSimpleName()) {
        case "Crash", "Lose", "Duplicate" -> true;
        default -> edge.next().equals(state);
      };
    }

    List<Edge> from(State state) {
      return Objects.requireNonNull(edges.get(state));
    }

    Set<Step<State, ActorEvent>> steps(State state) {
      return from(state).stream().map(it -> new Step<>(it.event(), it.next())).collect(toSet());
    }

    /// Whether a weakly fair behaviour can stay forever among the states that satisfy `within`.
    boolean canStay(Predicate<State> within) {
      var allowed = within.and(Search::isInside);
      var ahead = new HashMap<State, Set<State>>();
      edges.keySet().stream().filter(allowed).forEach(it -> ahead.put(it, reach(it, allowed)));
      // Two states are in one strongly connected component if they reach the same states.
      var components = new HashMap<Set<State>, Set<State>>();
      ahead.forEach(
          (state, all) -> components.computeIfAbsent(all, it -> new HashSet<>()).add(state));
      return components.values().stream().anyMatch(this::isFair);
    }

    private Set<State> reach(State start, Predicate<State> allowed) {
      var seen = new HashSet<>(Set.of(start));
      for (var queue = new ArrayDeque<>(seen); !queue.isEmpty(); ) {
        for (var edge : from(queue.remove())) {
          if (allowed.test(edge.next()) && seen.add(edge.next())) {
            queue.add(edge.next());
          }
        }
      }
      return seen;
    }

    /// Whether each fair event that is enabled throughout a component can be taken within it.
    private boolean isFair(Set<State> component) {
      var starved = fairSteps(component.iterator().next()).map(Edge::event).collect(toSet());
      for (var state : component) {
        starved.retainAll(fairSteps(state).map(Edge::event).toList());
        fairSteps(state)
            .filter(it -> component.contains(it.next()))
            .forEach(it -> starved.remove(it.event()));
      }
      return starved.isEmpty();
    }

    private Stream<Edge> fairSteps(State state) {
      return from(state).stream().filter(it -> it.fair() && !it.next().equals(state));
    }
  }

  @Test
  @Tag("exhaustive")
  void statesStepsAndVerdictsAreThoseOfANaiveSearch() {
    var verdicts = new HashSet<String>();
    for (int seed = 0; seed < SEEDS; seed++) {
      var system = new Declared(draw(seed));
      var search = new Search(system.reference);
      if (search.edges.size() > 10 && search.edges.size() <= MAX_STATES) {
        var violated = compare(system, search, "seed " + seed);
        Stream.concat(INVARIANTS.keySet().stream(), Stream.of("NoDeadlock", LIVE))
            .forEach(name -> verdicts.add(name + (violated.contains(name) ? " fails" : " holds")));
      }
    }
    assertEquals(2 * (INVARIANTS.size() + 2), verdicts.size(), verdicts::toString);
  }

  /// Returns the names of the violated properties.
  private static List<String> compare(Declared system, Search search, String seed) {
    var result = Check.of(system).eventually(LIVE, it -> isLive(system.read(it))).threads(2).run();
    assertSameGraph(system, search, result.graph(), seed);
    assertEquals(search.violated, lengths(result), seed);
    var violated = result.violations().stream().map(Violation::property).toList();
    assertEquals(search.canStay(it -> !isLive(it)), violated.contains(LIVE), seed);
    assertEquals(search.violated, lengths(Check.of(system).symmetry().threads(1).run()), seed);
    var fuzzed = Fuzz.of(system).seed(1).events(100).untilFirst().run().violations();
    assertTrue(search.violated.keySet().containsAll(fuzzed.keySet()), seed);
    return violated;
  }

  private static void assertSameGraph(
      Declared system, Search search, StateGraph<World<Integer>, ActorEvent> graph, String seed) {
    assertEquals(search.edges.size(), graph.size(), seed);
    for (int number = 0; number < graph.size(); number++) {
      var steps = new HashSet<Step<State, ActorEvent>>();
      graph.forEachStep(
          number, (event, next) -> steps.add(new Step<>(event, system.read(graph.state(next)))));
      assertEquals(search.steps(system.read(graph.state(number))), steps, seed);
    }
  }

  private static Map<String, Integer> lengths(Result<?, ?> result) {
    return result.violations().stream()
        .filter(it -> !it.property().equals(LIVE))
        .collect(toMap(Violation::property, it -> it.path().length()));
  }
}
