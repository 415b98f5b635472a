package tern.binding;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.binding.referee.Referee;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.MergeCheck;
import tern.engine.explore.StateGraph;
import tern.engine.system.Guard;
import tern.engine.system.Question;
import tern.engine.text.Text;
import tern.support.StatusLine;
import tern.support.UserError;

/// The result of a breadth-first search for a state that satisfies a predicate. Searches use all
/// processors, and show their progress on the terminal.
///
/// @param path a shortest path to such a state; empty if none is reachable
/// @param states the number of states visited
/// @param aborts whether the search has met a state in which a node has failed fatally
/// @param referee the referee that has accepted the result, for a TLA+ spec
public record GoalSearch<S, E>(
    Optional<Path<S, E>> path, long states, boolean aborts, Optional<Referee> referee) {
  public GoalSearch(Optional<Path<S, E>> path, long states, boolean aborts) {
    this(path, states, aborts, /* referee= */ Optional.empty());
  }

  /// Searches for a state that satisfies `goal`; throws a [UserError] if a limit is reached first.
  public static <S, N, E> GoalSearch<S, E> find(
      String name, NodeSystem<S, N, ?, E> system, Predicate<S> goal, Limits limits) {
    return resultOf(search(name, system, goal, limits));
  }

  /// Like [#find], for a spec. Also throws if the referee does not accept the result.
  public static GoalSearch<Object, Object> findRefereed(
      Binding<Object, ?, Object> spec, Predicate<Object> goal, Referee referee) {
    var graph = search(spec.name(), spec.system(), goal, spec.limits());
    var found = resultOf(graph);
    if (found.path.isEmpty()) {
      referee.review(graph);
    } else {
      var _ = referee.confirms(/* property= */ "", found.path.get());
    }
    referee.requireNoFailure();
    if (referee.doubt().isPresent()) {
      throw new UserError("not decided: " + referee.doubt().get().text());
    }
    return new GoalSearch<>(found.path, found.states, found.aborts, Optional.of(referee));
  }

  private static <S, E> GoalSearch<S, E> resultOf(StateGraph<S, E> graph) {
    return new GoalSearch<>(graph.witness(0), graph.expanded(), !graph.failures().isEmpty());
  }

  /// Returns a graph that has a state with the goal, or else is complete.
  private static <S, N, E> StateGraph<S, E> search(
      String name, NodeSystem<S, N, ?, E> system, Predicate<S> goal, Limits limits) {
    try (var progress = new StatusLine()) {
      var question = Question.<S, N>ofState("goal", Question.Kind.REACH, goal);
      var graph =
          explorer().search(Guard.of(system), question, limits, progressLine(name, progress));
      boolean isFound = warn(graph).verdicts().getFirst().witness().isPresent();
      if (!isFound && !graph.complete()) {
        throw new UserError.LimitReached(
            Text.format(
                "%s: the search reached a limit after %,d states without finding a matching state; use smaller bounds",
                name, graph.expanded()));
      }
      if (!isFound) {
        requireNoDoubt(name, graph);
      }
      return graph;
    }
  }

  /// Explores states until a limit is reached. The graph records any exception of a user's code.
  public static <S, N, E> StateGraph<S, E> explore(
      String name, NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions, Limits limits) {
    return exploreWith(explorer().catching(), name, system, questions, limits);
  }

  private static <S, N, E> StateGraph<S, E> exploreWith(
      Explorer explorer,
      String name,
      NodeSystem<S, N, ?, E> system,
      List<Question<S, N>> questions,
      Limits limits) {
    try (var progress = new StatusLine()) {
      return explorer.explore(Guard.of(system), questions, limits, progressLine(name, progress));
    }
  }

  /// Explores every state; throws if a limit is reached first, or if the protocol throws.
  public static <S, N, E> StateGraph<S, E> all(
      String name, NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions, Limits limits) {
    var graph = requireComplete(name, exploreWith(explorer(), name, system, questions, limits));
    requireNoDoubt(name, graph);
    return warn(graph);
  }

  private static void requireNoDoubt(String name, StateGraph<?, ?> graph) {
    var doubt = graph.equalValuesDoubt();
    if (doubt.isPresent()) {
      throw new UserError(name + ": " + doubt.get().text());
    }
  }

  /// Says if the graph is exact only by a sample of its equal states, and returns it.
  private static <S, E> StateGraph<S, E> warn(StateGraph<S, E> graph) {
    graph.equalStatesSample().ifPresent(it -> System.err.println(MergeCheck.sampleLine(it)));
    return graph;
  }

  /// Returns `graph`, or throws a [UserError] if a limit has cut it short.
  private static <S, E> StateGraph<S, E> requireComplete(String name, StateGraph<S, E> graph) {
    if (!graph.complete()) {
      throw new UserError.LimitReached(
          Text.format(
              "%s: the exploration reached a limit after %,d states; bound every counter and list, or raise the limit with --time",
              name, graph.expanded()));
    }
    return graph;
  }

  private static Explorer explorer() {
    return new Explorer(Runtime.getRuntime().availableProcessors());
  }

  /// Returns a listener that shows the counts of a search in a terminal's line.
  public static ExploreProgress progressLine(String name, StatusLine progress) {
    return (states, queued, transitions, depth) ->
        progress.show(
            () -> Text.format("%s: %,d states, %,d queued, depth %d", name, states, queued, depth));
  }
}
