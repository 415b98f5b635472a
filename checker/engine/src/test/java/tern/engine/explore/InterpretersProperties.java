package tern.engine.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.explore.ErraticSystem.Method;
import tern.engine.explore.ErraticSystem.Shape;
import tern.engine.explore.RandomSystem.Bit;
import tern.engine.explore.RandomSystem.Whole;
import tern.engine.system.IdleSteps;
import tern.engine.system.Outline;
import tern.engine.system.Question;
import tern.engine.system.StateMachines;
import tern.engine.system.StepTexts;
import tern.engine.system.Subject;
import tern.engine.walk.LivenessWatch;
import tern.engine.walk.MachineWalker;
import tern.engine.walk.Walker;
import tern.harness.Walk;

/// The five interpreters of a `NodeSystem` agree: `Expander` and `MachineExpander` in the explorer,
/// [Walker] and [MachineWalker] in the fuzzer, and [Walk].
@Tag("seeded")
class InterpretersProperties {
  private static final String THROWS = "throws";
  private static final String DEAD_END = "DeadEnd";
  private static final List<Question<Whole, Integer>> QUESTIONS =
      List.of(
          new Question<>(
              DEAD_END,
              Question.Kind.INVARIANT,
              new Question.AtEnd<>(it -> false, IdleSteps.NONE)));
  private static final Outline<Integer, Bit, Integer> OUTLINE =
      new Outline<>(String::valueOf, _ -> "", String::valueOf, String::valueOf);

  /// A system as one interpreter sees it.
  ///
  /// @param steps the steps from each reachable state, with their actions as events
  /// @param mishaps the least number of steps to each fatal failure, and to an exception
  private record Graph(
      Map<Whole, Set<Step<Whole, String>>> steps,
      Set<Whole> deadEnds,
      Map<String, Integer> mishaps) {
    Graph() {
      this(new HashMap<>(), new HashSet<>(), new TreeMap<>());
    }

    void add(String mishap, int depth) {
      mishaps.merge(mishap.startsWith(THROWS) ? THROWS : mishap, depth, Math::min);
    }
  }

  private record Texts(ErraticSystem system) implements StepTexts<Integer> {
    @Override
    public String contents(Object value) {
      return value.toString();
    }

    @Override
    public String action(Integer event) {
      return system.action(event);
    }

    @Override
    public String formerName(Integer event) {
      return event.toString();
    }
  }

  @Property(tries = 20, seed = "1", edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  void allInterpretersFindTheSameStepsFailuresAndDeadEnds(
      @ForAll long seed, @ForAll Method throwing) {
    var base = RandomSystem.varied(seed);
    var network = new ErraticSystem(base, Shape.NETWORK, throwing);
    var expected = explored(network);
    assertAgrees(expected, fuzzed(network), "Walker");
    assertAgrees(expected, walked(network), "Walk");
    cover("an exception", expected.mishaps.containsKey(THROWS));
    cover("a failure", expected.mishaps.keySet().stream().anyMatch(it -> !it.equals(THROWS)));

    var machine = new ErraticSystem(base, Shape.MACHINE, throwing);
    var disguised = new ErraticSystem(base, Shape.DISGUISED_MACHINE, throwing);
    assertTrue(StateMachines.applyTo(machine, QUESTIONS));
    assertFalse(StateMachines.applyTo(disguised, QUESTIONS));
    expected = explored(disguised);
    assertAgrees(expected, explored(machine), "MachineExpander");
    assertAgrees(expected, fuzzed(disguised), "Walker");
    assertAgrees(expected, fuzzed(machine), "MachineWalker");
    assertAgrees(expected, walked(machine), "Walk");
    cover("a dead end", !expected.deadEnds.isEmpty());
  }

  private static void cover(String label, boolean occurs) {
    Statistics.label(label).collect(occurs).coverage(it -> it.check(true).count(n -> n >= 3));
  }

  private static void assertAgrees(Graph expected, Graph found, String interpreter) {
    expected.steps.forEach((state, steps) ->
        assertEquals(steps, found.steps.get(state), interpreter + " in " + state));
    assertEquals(expected.steps.size(), found.steps.size(), interpreter);
    assertEquals(expected.deadEnds, found.deadEnds, interpreter);
    assertEquals(expected.mishaps, found.mishaps, interpreter);
  }

  private static Graph explored(ErraticSystem system) {
    var graph = new Graph();
    var found =
        new Explorer(1).catching().explore(system, QUESTIONS, Limits.NONE, ExploreProgress.NONE);
    for (int number = 0; number < found.size(); number++) {
      var steps = new HashSet<Step<Whole, String>>();
      found.forEachStep(
          number, (event, next) -> steps.add(new Step<>(system.action(event), found.state(next))));
      graph.steps.put(found.state(number), steps);
      if (!found.isTrue(0, number)) {
        graph.deadEnds.add(found.state(number));
      }
    }
    found.failures().forEach((name, state) -> graph.add(name, found.path(state).length()));
    found.caught().forEach(it -> graph.add(THROWS, found.path(it.state()).length()));
    return graph;
  }

  private static Graph fuzzed(ErraticSystem system) {
    if (system.shape() == Shape.MACHINE) {
      var walker =
          MachineWalker.of(system, QUESTIONS, LivenessWatch.none(), OUTLINE, new Texts(system));
      return fuzzed(walker, walker::path);
    }
    var walker =
        Walker.sorting(system, QUESTIONS, LivenessWatch.none(), OUTLINE, new Texts(system));
    return fuzzed(walker, walker::path);
  }

  /// Searches breadth first, and reaches each state by replaying the names of its steps.
  private static Graph fuzzed(Subject walker, Function<List<String>, Path<Whole, Integer>> replay) {
    var graph = new Graph();
    var schedules = new ArrayDeque<List<String>>();
    var choices = choices(walker);
    if (choices.stream().anyMatch(it -> it.action().equals("Init"))) {
      choices.forEach(start -> schedules.add(List.of(start.name())));
    } else {
      schedules.add(List.of());
    }
    while (!schedules.isEmpty()) {
      var schedule = schedules.remove();
      var path = replay.apply(schedule);
      var steps = new HashSet<Step<Whole, String>>();
      if (graph.steps.putIfAbsent(path.last(), steps) != null) {
        continue;
      }
      for (var name : walker.violated()) {
        if (name.equals(DEAD_END)) {
          graph.deadEnds.add(path.last());
        } else {
          graph.add(name, path.length());
        }
      }
      for (var choice : choices(walker)) {
        var longer = Stream.concat(schedule.stream(), Stream.of(choice.name())).toList();
        steps.add(new Step<>(choice.action(), replay.apply(longer).last()));
        schedules.add(longer);
      }
    }
    return graph;
  }

  private static List<Subject.Choice> choices(Subject walker) {
    var choices = new ArrayList<Subject.Choice>();
    for (int step = 0; step < walker.steps(); step++) {
      choices.add(walker.choice(step));
    }
    return choices;
  }

  private static Graph walked(ErraticSystem system) {
    var graph = new Graph();
    var walks = new ArrayDeque<>(Walk.all(system));
    while (!walks.isEmpty()) {
      var walk = walks.remove();
      var steps = new HashSet<Step<Whole, String>>();
      if (graph.steps.putIfAbsent(walk.state(), steps) != null) {
        continue;
      }
      for (var it : walk.successors()) {
        steps.add(new Step<>(system.action(it.step().event()), it.step().next()));
        walks.add(it.walk());
      }
      int depth = walk.happenings().size();
      try {
        var failures = walk.state().nodes().stream().flatMap(it -> system.failure(it).stream());
        failures.findFirst().ifPresent(name -> graph.add(name, depth));
        assertEquals(walk.possibleSteps(), walk.steps());
        if (walk.isDeadEnd()) {
          graph.deadEnds.add(walk.state());
        }
      } catch (IllegalStateException e) {
        graph.add(THROWS, depth);
      }
    }
    return graph;
  }
}
