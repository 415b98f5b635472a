package tern.checker.engine;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.guard.Watchdog;

/// Explores the reachable states of a [NodeSystem] breadth first. It stores every state exactly,
/// and its result does not depend on the number of threads.
public final class Explorer {
  private final int threads;
  private final boolean catching;
  private final EarlyStop earlyStop;

  /// Creates an explorer that uses `threads` worker threads, which must be at least 1.
  public Explorer(int threads) {
    this(threads, false, EarlyStop.NEVER);
  }

  private Explorer(int threads, boolean catching, EarlyStop earlyStop) {
    this.threads = threads;
    this.catching = catching;
    this.earlyStop = earlyStop;
  }

  /// Returns an explorer that records the exceptions of a user's steps and properties in
  /// [StateGraph#caught], and goes on. A call that throws contributes no steps to the graph.
  @Internal
  public Explorer catching() {
    return new Explorer(threads, true, earlyStop);
  }

  /// Returns an explorer that also stops under the given conditions.
  @Internal
  public Explorer stopping(EarlyStop conditions) {
    return new Explorer(threads, catching, conditions);
  }

  /// Explores the states of `system` until all have been visited or a limit is reached. Evaluates
  /// the properties in `questions` in each state, and continues past states that violate them. Use
  /// [StateGraph#complete] to find out whether the result is complete.
  ///
  /// @throws ExplorationException if the system or a question throws
  /// @throws InvalidProtocolException if the system breaks the rules of [NodeSystem], or two
  ///   questions have one name
  public <S, N, M, E> StateGraph<S, E> explore(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Limits limits,
      ExploreProgress progress) {
    return explore(system, questions, limits, progress, false, null);
  }

  /// Explores `system` and saves checkpoints along the way. If the checkpoint file already has
  /// commits, resumes from them; the caller must ensure that the system and the questions are
  /// unchanged. Closes the file at the end.
  public <S, N, M, E> StateGraph<S, E> explore(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Limits limits,
      ExploreProgress progress,
      Checkpoints<N, M, E> checkpoints) {
    return explore(system, questions, limits, progress, false, checkpoints);
  }

  /// Explores `system` until it finds a state in which `goal` is true. No other such state is
  /// closer to an initial state. In the returned graph, the state found has the number `expanded()
  /// - 1`.
  public <S, N, M, E> StateGraph<S, E> search(
      NodeSystem<S, N, M, E> system, Question<S, N> goal, Limits limits, ExploreProgress progress) {
    return explore(system, List.of(goal), limits, progress, true, null);
  }

  private <S, N, M, E> StateGraph<S, E> explore(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Limits limits,
      ExploreProgress progress,
      boolean untilTrue,
      @Nullable Checkpoints<N, M, E> checkpoints) {
    long begin = System.nanoTime();
    // A checkpoint's encoding is one of whole node values.
    var cache =
        new Watchdog(limits.time())
            .call(() ->
                checkpoints == null
                    ? TransitionCache.forQuestions(system, questions, catching)
                    : TransitionCache.byNode(system, false));
    var graph = explore(cache, questions, limits, progress, untilTrue, checkpoints);
    if (graph.hang == null && cache.components != null && cache.components.hasLostOrder()) {
      cache = TransitionCache.byNode(system, catching);
      graph = explore(cache, questions, limits, progress, untilTrue, null);
    }
    int expanded = graph.hang == null ? graph.expanded() : 0;
    var left =
        new Limits(
            limits.states(), limits.time().minusNanos(System.nanoTime() - begin), limits.heap());
    var tables = cache;
    var merged = graph;
    graph.twins =
        new Watchdog(left.time())
            .call(() -> new TwinSearch<>(tables, questions, merged, it -> it < expanded, left));
    if (graph.twins.witness().isEmpty()) {
      return graph;
    }
    var apart =
        explore(
            TransitionCache.apart(system, catching), questions, left, progress, untilTrue, null);
    // The merged graph warns that it may be inexact, which is better than losing its violation.
    return apart.complete() || apart.hasViolation() || !graph.hasViolation() ? apart : graph;
  }

  <S, N, M, E> StateGraph<S, E> explore(
      TransitionCache<S, N, M, E> cache,
      List<Question<S, N>> questions,
      Limits limits,
      ExploreProgress progress,
      boolean untilTrue,
      @Nullable Checkpoints<N, M, E> checkpoints) {
    var evaluator = new PropertyEvaluator<>(questions, cache);
    var graph =
        new Watchdog(limits.time()).call(() -> new StateGraph<>(cache, evaluator, questions));
    boolean done = false;
    try {
      if (checkpoints != null) {
        checkpoints.begin(graph, cache);
      }
      new Exploration<>(
              cache, evaluator, graph, limits, earlyStop, progress, threads, untilTrue, checkpoints)
          .run();
      done = true;
    } finally {
      if (checkpoints != null) {
        checkpoints.end(done);
      }
    }
    return graph;
  }
}
