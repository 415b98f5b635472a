package tern.engine.serve;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Path;
import tern.engine.explore.EarlyStop;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.page.PageStates;
import tern.engine.run.Questions;
import tern.engine.system.Question;
import tern.harness.Property.Kind;

/// A search by the explorer for a goal of the browser page.
///
/// @param path a shortest path to the goal, if the search has found one
record PageSearch<S, E>(StateGraph<S, E> graph, Optional<Path<S, E>> path) {
  /// Searches for one of the `goals`, `PROPERTY holds` or `PROPERTY fails`. An empty goal stands
  /// for any violation.
  static <S, N, E> PageSearch<S, E> of(
      PageStates<S, N, ?, E> states, Map<String, Predicate<S>> goals, String goal, Limits limits) {
    var tests = new HashMap<>(goals);
    for (var it : states.properties()) {
      if (it.kind() != Kind.NO_DEADLOCK) {
        tests.putIfAbsent(it.name() + " holds", it.test());
        tests.putIfAbsent(it.name() + " fails", it.test().negate());
      }
    }
    var explorer = new Explorer(Runtime.getRuntime().availableProcessors()).catching();
    var test = tests.get(goal);
    if (test != null) {
      var question = Question.<S, N>ofState(goal, Question.Kind.REACH, test);
      var graph = explorer.search(states.system(), question, limits, ExploreProgress.NONE);
      return new PageSearch<>(graph, graph.witness(/* question= */ 0));
    }
    var wanted =
        states.allProperties().stream()
            .filter(it -> goal.isEmpty() || goal.equals(it.name() + " fails"))
            .toList();
    if (wanted.isEmpty() && !goal.isEmpty()) {
      throw new IllegalArgumentException("unknown goal " + goal + "; add it with --goal");
    }
    var questions = Questions.<S, N>of(wanted);
    var graph =
        explorer
            .stopping(new EarlyStop(/* depth= */ Integer.MAX_VALUE, /* afterViolation= */ 0))
            .explore(states.system(), questions, limits, ExploreProgress.NONE);
    if (goal.isEmpty()) {
      return nearest(graph, Stream.concat(violations(graph), failures(graph)));
    }
    if (violations(graph).findAny().isEmpty() && failures(graph).findAny().isPresent()) {
      // A failure has stopped the search, but the goal is another violation.
      graph = explorer.explore(states.system(), questions, limits, ExploreProgress.NONE);
    }
    return nearest(graph, violations(graph));
  }

  private static <S, E> PageSearch<S, E> nearest(StateGraph<S, E> graph, Stream<Path<S, E>> paths) {
    return new PageSearch<>(graph, paths.min(Comparator.comparingInt(Path::length)));
  }

  private static <S, E> Stream<Path<S, E>> violations(StateGraph<S, E> graph) {
    return IntStream.range(0, graph.questions().size())
        .filter(it -> graph.questions().get(it).kind() != Question.Kind.REACH)
        .boxed()
        .flatMap(it -> graph.witness(it).stream());
  }

  /// Returns the paths to the states in which a node has failed, or code throws.
  private static <S, E> Stream<Path<S, E>> failures(StateGraph<S, E> graph) {
    var caught = graph.caught().stream().map(StateGraph.Caught::state);
    return Stream.concat(graph.failures().values().stream(), caught).map(graph::path);
  }
}
