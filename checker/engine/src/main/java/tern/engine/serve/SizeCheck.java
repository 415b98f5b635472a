package tern.engine.serve;

import static tern.engine.serve.TitledGraph.MAX_STATES;

import java.time.Duration;
import java.util.List;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.StableText;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.run.Questions;
import tern.engine.text.Text;
import tern.harness.Property;

/// Finds out whether a protocol fits a page. It runs the explorer, which is much faster than the
/// description of each state for the page.
final class SizeCheck {
  static final Duration MAX_TIME = Duration.ofSeconds(30);

  private static final int MAX_GROWING_STEPS = 500;

  private SizeCheck() {}

  /// Returns the complete graph of `system`. Searches with rising limits, so that it can refuse
  /// ever-growing states early.
  ///
  /// @throws TooLargeForPageException if the graph does not fit
  static <S, N, M, E> StateGraph<S, E> explore(
      NodeSystem<S, N, M, E> system, List<Property<S>> properties) {
    var explorer = new Explorer(Runtime.getRuntime().availableProcessors()).catching();
    for (int limit : List.of(MAX_STATES / 100, MAX_STATES / 10, MAX_STATES)) {
      var limits = new Limits(limit, MAX_TIME, Runtime.getRuntime().maxMemory());
      var graph = explorer.explore(system, Questions.of(properties), limits, ExploreProgress.NONE);
      if (graph.complete() && graph.size() <= MAX_STATES) {
        return graph;
      }
      if (graph.size() <= limit) {
        throw new TooLargeForPageException(
            Text.format(
                "its first %,d states have used up the memory or %d seconds",
                graph.size(), MAX_TIME.toSeconds()));
      }
      if (keepsGrowing(system, graph)) {
        throw new TooLargeForPageException(
            "its states keep growing for more than %s steps".formatted(MAX_GROWING_STEPS));
      }
    }
    throw TooLargeForPageException.tooManyStates();
  }

  /// Whether the states grow with each step, so that reaching the limit would take quadratic time.
  private static <S, E> boolean keepsGrowing(
      NodeSystem<S, ?, ?, E> system, StateGraph<S, E> graph) {
    var texts = new StableText<>(system);
    int growth =
        texts.contents(graph.state(graph.size() - 1)).length()
            - texts.contents(graph.state(StateGraph.INITIAL)).length();
    return graph.depth() > MAX_GROWING_STEPS && growth > graph.depth();
  }
}
