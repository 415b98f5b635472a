package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.checker.engine.Bounded;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.explore.Limits;
import tern.engine.page.PageTrace;
import tern.engine.report.TraceEnd;
import tern.engine.serve.PageGraph;
import tern.engine.serve.ServedGraph;
import tern.engine.serve.TooLargeForPageException;
import tern.examples.LeaseLock;
import tern.examples.actors.AbdRegister;
import tern.examples.actors.RaftElection;
import tern.examples.actors.TwoPhase;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.Unreliable;

/// Tests the graphs that the page gets of a user's protocol.
final class PageGraphTest {
  record Machine<S>(
      List<S> initialStates,
      Function<S, List<Step<S, String>>> next,
      List<Property<S>> properties,
      List<Predicate<S>> bounds)
      implements StateMachine<S, String>, Bounded<S> {
    Machine(S initial, Function<S, List<Step<S, String>>> next) {
      this(List.of(initial), next, List.of(), List.of());
    }

    @Override
    public S initial() {
      return initialStates.getFirst();
    }

    @Override
    public List<Step<S, String>> steps(S state) {
      return next.apply(state);
    }
  }

  /// An actor that sends 1, 1 and 2 to its peers, and keeps the last number that it has received.
  record Chatter(int faults) implements ActorSystem<Integer>, Actor<Integer, Integer> {
    @Override
    public void define(Actors<Integer> system) {
      system.add("a", this);
      system.add("b", this);
      system.ordered().loses(faults).duplicates(faults);
    }

    @Override
    public Integer start(Context<Integer> me) {
      if (me.self().node() == 0) {
        List.of(1, 1, 2).forEach(it -> me.send(me.address("b"), it));
      }
      return 0;
    }

    @Override
    public Integer receive(Integer state, Address from, Integer message, Context<Integer> me) {
      return message;
    }
  }

  private static PlayedGraph whole(NodeSystem<?, ?, ?, ?> system) {
    var graph = new PageGraph<>(system);
    graph.addStart(List.of());
    return new PlayedGraph(graph.json("m", ""));
  }

  static Stream<NodeSystem<?, ?, ?, ?>> protocols() {
    return Stream.of(
        new TwoPhase(2, 1, false),
        new RaftElection(2, 2, 1, false),
        new AbdRegister(1, 1, 1, 2, false, false),
        new LeaseLock(2, 2),
        new Chatter(1),
        Unreliable.of(new Chatter(0), 2, Fault.values()));
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void theGraphHasTheExplorersStatesAndSteps(NodeSystem<?, ?, ?, ?> system) {
    var explored = Check.of(system).run();
    var graph = whole(system);
    assertEquals(explored.states(), graph.states.size());
    assertEquals(explored.graph().transitions(), graph.steps);
    assertTrue(graph.packed.get("whole").asBoolean());
  }

  @Test
  void aStepHasItsChosenValueAndKeepsItsTitle() {
    Actor<Integer, Integer> die =
        new Actor<>() {
          @Override
          public Integer start(Context<Integer> me) {
            return -me.choose(List.of(2, 1));
          }

          @Override
          public void steps(Integer state, Steps<Integer, Integer> steps) {
            steps.add("Throw", me -> state < 0 ? me.choose(List.of(6, 5)) : me.later());
          }

          @Override
          public Integer receive(
              Integer state, Address from, Integer message, Context<Integer> me) {
            return state;
          }
        };
    ActorSystem<Integer> system = actors -> actors.add("die", die);
    var graph = whole(system);
    assertEquals(
        List.of("Start 1", "Start 2", "die: Throw", "die: Throw~2"),
        graph.actions("title").subList(0, 4));
    assertEquals(
        List.of("die chooses 1", "die chooses 2", "chooses 5", "chooses 6"),
        graph.actions("chosen").subList(0, 4));
  }

  @Test
  void faultsAreNamedAndUseUpTheirBudgets() {
    var graph = whole(new Chatter(1));
    assertEquals(
        "{a.state=0, a>b 1=**, a>b 2=*, b.state=0, budgets left.duplicates=1, budgets left.losses=1}",
        graph.states.getFirst().toString());
    assertEquals(List.of("Duplicate 1", "Lose 1", "1"), graph.actions("label").subList(0, 3));
    assertEquals(List.of("duplicated", "lost", ""), graph.actions("fate").subList(0, 3));
    assertEquals(List.of("failure", "failure", "protocol"), graph.actions("kind").subList(0, 3));
  }

  @Test
  void theHistoryTellsTheOrderOfOperations() {
    var wanted =
        Map.of(
            "history.writer #1", "Write(value=1) pending (since time 3)",
            "history.reader1 #1", "Read → 0 (time 1–2)");
    var states = whole(new AbdRegister(1, 1, 1, 1, false, false)).states;
    assertTrue(states.stream().anyMatch(it -> it.entrySet().containsAll(wanted.entrySet())));
  }

  @Test
  void theOrderOfStepsAndInitialStatesDoesNotMatter() {
    var texts = new ArrayList<String>();
    for (var order : List.of(List.of(1, 2, 3), List.of(3, 2, 1))) {
      Function<Integer, List<Step<Integer, String>>> next =
          _ -> order.stream().map(it -> new Step<>(it == 3 ? "G o;" : "Go,", it)).toList();
      var graph = whole(new Machine<>(order, next, List.of(), List.of()));
      assertEquals(
          Set.of("Start 1", "Start 2", "Start 3", "G o,", "Go,~2", "Go,~3"),
          Set.copyOf(graph.actions("title")));
      texts.add(graph.packed.toString());
    }
    assertEquals(texts.getFirst(), texts.getLast());
  }

  @Test
  void valuesAreShortAndVisible() {
    record State(Optional<Set<Integer>> some, Optional<Integer> none, String odd, String big) {}
    var state =
        new State(Optional.of(Set.of(3, 1, 2)), Optional.empty(), "\"</b>\n", "😀".repeat(10_100));
    assertEquals(
        Map.of(
            "Machine.some", "{1, 2, 3}",
            "Machine.none", "none",
            "Machine.odd", "\"</b>\\u000a",
            "Machine.big", "😀".repeat(9_999) + "…"),
        whole(new Machine<>(state, _ -> List.of())).states.getFirst());
  }

  @Test
  void deadlocksExceptionsAndTheBoundAreToldApart() {
    Function<Integer, List<Step<Integer, String>>> next =
        n ->
            switch (n) {
              case 0 -> IntStream.of(1, 2, 3).mapToObj(it -> new Step<>("To" + it, it)).toList();
              case 2 -> throw new IllegalStateException("two");
              default -> List.of();
            };
    var properties =
        List.of(Property.<Integer>noDeadlock(), Property.<Integer>always("Low", n -> n < 3));
    var graph = whole(new Machine<>(List.of(0), next, properties, List.of(n -> n < 3)));
    assertEquals(
        "[\"NoDeadlock does not hold: no step is enabled\"]",
        graph.facts(1).get("violated").toString());
    assertTrue(
        graph
            .facts(4) // the end of the step that throws
            .at("/violated/0")
            .asString()
            .startsWith("The protocol throws IllegalStateException: two"));
    assertEquals(
        "{\"properties\":[true,false],\"goals\":[],\"violated\":[\"Low does not hold\"],\"cut\":true}",
        graph.facts(3).toString());
  }

  @Test
  void aLivenessViolationHasItsSteps() {
    var property = whole(new TwoPhase(1, 1, false)).json.at("/properties/2");
    assertEquals("violated", property.get("verdict").asString());
    assertEquals(
        Set.of("coordinator crashes for good", "manager1: Prepare"),
        Set.copyOf(
            property.at("/counterexample/steps").valueStream().map(it -> it.asString()).toList()));
    assertEquals(
        "holds", whole(new TwoPhase(1, 0, false)).json.at("/properties/2/verdict").asString());
  }

  @Test
  void aLaterStartLeavesOutUnreachableStates() {
    var graph =
        new PageGraph<>(
            new Machine<>(
                0,
                n ->
                    n < 0
                        ? List.of(new Step<>("Down", Math.max(-3, n - 1)))
                        : List.of(new Step<>("Up", n + 1), new Step<>("Turn", -1))));
    graph.addGoal("low", (n, _) -> n == -3);
    graph.addGoal("high", (n, _) -> n == 2);
    var start = List.of("Up", " T urn");
    assertEquals(Optional.of(List.of("Down", "Down")), graph.shortestPath(start, "low"));
    assertEquals(Optional.empty(), graph.shortestPath(start, "high"));
    assertEquals(3, graph.states());
    var played = new PlayedGraph(graph.json("m", ""));
    assertFalse(played.packed.get("whole").asBoolean());
    assertEquals(
        List.of(true, true, false, false, false),
        IntStream.range(0, 5).mapToObj(it -> played.facts(it).has("partial")).toList());
    assertEquals("[true,false]", played.lastFacts().get("goals").toString());
  }

  @Test
  void aStateThatKeepsGrowingIsRefusedEarly() {
    var graph = new PageGraph<>(new Machine<>("", text -> List.of(new Step<>("Add", text + "ab"))));
    var error = assertThrows(TooLargeForPageException.class, () -> graph.addStart(List.of()));
    assertEquals("its states keep growing for more than 500 steps", error.getMessage());
  }

  @Test
  void aLongTraceHasOnlyItsOwnStates() {
    int length = 2_000;
    var counter =
        new Machine<>(0, n -> List.of(new Step<>("Up", n + 1), new Step<>("Down", n - 1)));
    var steps = IntStream.rangeClosed(1, length).mapToObj(n -> new Step<>("Up", n)).toList();
    var low = List.of(Property.<Integer>always("Low", n -> n < length));
    var graph =
        new PlayedGraph(
            PageTrace.json(
                counter, low, "m", "", new Path<>(0, steps), new TraceEnd.Finite(), List.of()));
    assertEquals(length + 1, graph.states.size());
    assertEquals("[true]", graph.facts(length - 1).get("properties").toString());
    assertEquals("[false]", graph.lastFacts().get("properties").toString());
  }

  @Test
  void aProtocolMayHaveBothAPropertyOfStepsAndALivenessProperty() {
    var machine =
        new Machine<Integer>(
            List.of(0),
            n -> n < 2 ? List.of(new Step<>("Add", n + 1)) : List.of(),
            List.of(
                Property.everyStep("Rises", (a, b) -> b > a),
                Property.eventually("Ends", n -> n == 2)),
            List.of());
    var graph = new PageGraph<>(machine);
    graph.addStart(List.of());

    assertTrue(graph.json("Rising", "").contains("\"packed\""));
    var found = new ServedGraph<>(machine).search(List.of(), "", Limits.NONE);
    assertTrue(found.json().contains("\"holds\""));
  }
}
