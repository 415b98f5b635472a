package tern.engine.run;

import java.util.List;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;

/// The protocol of a `Check` under its bounds and reductions, with the questions to evaluate.
public record SearchSpace<S, N, E>(NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions) {
  /// A way to obtain the graph of a search space.
  @FunctionalInterface
  public interface Search<S, E> {
    /// Returns the graph, even if a limit has stopped the search.
    ///
    /// @param explorer an explorer with the check's threads and conditions for stopping
    StateGraph<S, E> run(
        SearchSpace<S, ?, E> space, Explorer explorer, Limits limits, ExploreProgress progress);
  }

  /// Runs the usual [Search], in this JVM and without checkpoints.
  StateGraph<S, E> explore(Explorer explorer, Limits limits, ExploreProgress progress) {
    return explorer.explore(system, questions, limits, progress);
  }
}
