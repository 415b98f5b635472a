package tern.engine.explore;

import java.util.List;
import java.util.function.Predicate;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.system.Guard;
import tern.engine.system.OnException;
import tern.engine.system.Question;
import tern.engine.usercode.Watchdog;

/// Explores the reachable states of a [NodeSystem] breadth first. It stores every state exactly,
/// and its result does not depend on the number of threads.
public final class Explorer {
  private final int threads;
  private final OnException onException;
  private final EarlyStop earlyStop;

  /// The predicates on states that the caller evaluates after the search.
  private final List<? extends Predicate<?>> laterPredicates;

  /// Creates an explorer that uses `threads` worker threads, which must be at least 1.
  public Explorer(int threads) {
    this(threads, OnException.RETHROW, EarlyStop.NEVER, /* laterPredicates= */ List.of());
  }

  private Explorer(
      int threads,
      OnException onException,
      EarlyStop earlyStop,
      List<? extends Predicate<?>> laterPredicates) {
    this.laterPredicates = laterPredicates;
    this.threads = threads;
    this.onException = onException;
    this.earlyStop = earlyStop;
  }

  /// Returns an explorer that records the exceptions of a user's steps and properties in
  /// [StateGraph#caught], and goes on. A call that throws contributes no steps to the graph.
  public Explorer catching() {
    return new Explorer(threads, OnException.RECORD, earlyStop, laterPredicates);
  }

  /// Returns an explorer that also stops under the given conditions.
  public Explorer stopping(EarlyStop conditions) {
    return new Explorer(threads, onException, conditions, laterPredicates);
  }

  /// Returns an explorer whose graphs are also exact for these predicates of liveness. The graph of
  /// a state machine then keeps its steps while they fit into memory.
  public Explorer exactFor(List<? extends Predicate<?>> predicates) {
    return new Explorer(threads, onException, earlyStop, predicates);
  }

  /// Explores the states of `system` until all have been visited or a limit is reached. Evaluates
  /// the properties in `questions` in each state, and continues past states that violate them. Use
  /// [StateGraph#complete] to find out whether the result is complete.
  ///
  /// @throws tern.engine.system.ExplorationException if the system or a question throws
  /// @throws InvalidProtocolException if the system breaks the rules of [NodeSystem], or two
  ///   questions have one name
  public <S, N, M, E> StateGraph<S, E> explore(
      NodeSystem<S, N, M, E> system,
      List<Question<S, N>> questions,
      Limits limits,
      ExploreProgress progress) {
    return run(system, SearchTask.exhaustive(questions, limits, progress, /* checkpoints= */ null));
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
    return run(system, SearchTask.exhaustive(questions, limits, progress, checkpoints));
  }

  /// Explores `system` until it finds a state in which `goal` is true. No other such state is
  /// closer to an initial state. In the returned graph, the state found has the number `expanded()
  /// - 1`.
  public <S, N, M, E> StateGraph<S, E> search(
      NodeSystem<S, N, M, E> system, Question<S, N> goal, Limits limits, ExploreProgress progress) {
    return run(
        system,
        new SearchTask<>(
            List.of(goal),
            limits,
            progress,
            SearchTask.Until.GOAL,
            /* checkpoints= */ null,
            /* dropping= */ null));
  }

  private <S, N, M, E> StateGraph<S, E> run(
      NodeSystem<S, N, M, E> system, SearchTask<S, N, M, E> task) {
    var dropping = system instanceof Guard<S, N, M, E> guard ? guard.dropping : null;
    return runCompactly(system, task.withDropping(dropping));
  }

  /// Searches with the most compact storage that suits the system. Repeats the search if that
  /// storage turns out to have merged states that the protocol can tell apart.
  private <S, N, M, E> StateGraph<S, E> runCompactly(
      NodeSystem<S, N, M, E> system, SearchTask<S, N, M, E> task) {
    long begin = System.nanoTime();
    var limits = task.limits();
    var cache = new Watchdog(limits.time()).call(() -> compactCache(system, task));
    boolean drops = task.dropping() != null;
    var graph = drops ? runRounds(cache, task) : runOnce(cache, task);
    if (drops && graph.staleReport().isEmpty()) {
      return graph; // the rounds have given way to an unreduced search, whose merges are checked
    }
    if (graph.hang().isPresent() || !cache.hasMerged()) {
      return graph;
    }
    var left = after(begin, limits);
    boolean isReal =
        graph.staleReport().isPresent()
            || new Watchdog(left.time()).call(graph::hasOnlyRealViolations);
    if (isReal && equalStatesBehaveAlike(cache, task.questions(), graph, left)) {
      return graph;
    }
    var apartCache = cache.apart();
    // A set refuses a message that equals one of its own, so even an idle message matters there.
    // Such messages may arise only now, from values that the first search has merged.
    var apart =
        drops && !cache.hasSetChannel()
            ? runRounds(apartCache, task.again(after(begin, limits)))
            : runOnce(apartCache, task.again(after(begin, limits)));
    if (drops && cache.hasSetChannel()) {
      apart = apart.keepingStale(StaleSearch.EQUAL_VALUES_DIFFER);
    }
    apart.setKeptApartBy(cache.mergedValues.names());
    if (apart.complete() && !apart.hasViolation() && apartCache.mayHaveRefusedMessages()) {
      throw new InvalidProtocolException(
          "equal states that differ in %s behave differently, but a persistent network keeps only one of several equal messages"
              .formatted(cache.mergedValues.names()),
          "keep an order that matters in a list, and let equals compare every field that is read");
    }
    if (apart.complete() || apart.hasViolation() || !isReal || !graph.hasViolation()) {
      return apart;
    }
    // The merged graph has a real violation, but proves nothing about the other properties.
    graph.stopUnconfirmed(apart.stopped().orElse(Stop.TIME), apart.completeDepth());
    return graph;
  }

  /// Returns what is left of some limits, which began at a value of [System#nanoTime].
  private static Limits after(long begin, Limits limits) {
    return new Limits(
        limits.states(), limits.time().minusNanos(System.nanoTime() - begin), limits.heap());
  }

  private <S, N, M, E> TransitionCache<S, N, M, E> compactCache(
      NodeSystem<S, N, M, E> system, SearchTask<S, N, M, E> task) {
    // A checkpoint's encoding is one of whole node values.
    return task.checkpoints() == null
        ? TransitionCache.forQuestions(system, task.questions(), onException)
        : TransitionCache.byNode(system, OnException.RETHROW);
  }

  /// Runs a [MergeCheck], and records in the graph how far it has come.
  @SuppressWarnings("unchecked") // the caller's predicates are on the states of its system
  private <S, N, M, E> boolean equalStatesBehaveAlike(
      TransitionCache<S, N, M, E> cache,
      List<Question<S, N>> questions,
      StateGraph<S, E> graph,
      Limits limits) {
    // A message that is stale at one value may not be so at an equal one, so a reduced graph cannot
    // show that the two behave alike.
    var compared =
        graph.staleReport().isPresent() ? unreducedSample(cache, questions, limits) : graph;
    int expanded = compared.hang().isEmpty() ? compared.expanded() : 0;
    var predicates = (List<Predicate<S>>) laterPredicates;
    var check =
        MergeCheck.run(
            cache,
            questions,
            predicates,
            compared,
            it -> it < expanded,
            /* isSample= */ false,
            limits);
    boolean isWhole = graph.staleReport().isEmpty() || compared.complete();
    check.doubt(isWhole).ifPresent(graph::setEqualValuesDoubt);
    if (graph.complete()) {
      graph.setEqualStatesSample(check.sampleSize(compared.complete()));
      check
          .stop()
          .ifPresent(why -> {
            graph.stopUnconfirmed(why, graph.depth());
            graph.setKeptApartBy(cache.mergedValues.names());
          });
    }
    return check.witness().isEmpty();
  }

  private <S, N, M, E> StateGraph<S, E> unreducedSample(
      TransitionCache<S, N, M, E> cache, List<Question<S, N>> questions, Limits limits) {
    var task =
        SearchTask.<S, N, M, E>exhaustive(
            questions,
            MergeCheck.small(limits, cache.mergedValues),
            ExploreProgress.NONE,
            /* checkpoints= */ null);
    return stopping(EarlyStop.NEVER).runOnce(cache, task);
  }

  /// Runs a [StaleSearch] with the given, unused cache.
  private <S, N, M, E> StateGraph<S, E> runRounds(
      TransitionCache<S, N, M, E> cache, SearchTask<S, N, M, E> task) {
    return new StaleSearch<>(cache, task, earlyStop, threads)
        .run(limits -> runCompactly(cache.system, task.again(limits).withDropping(null)));
  }

  /// Runs one search with the given, unused cache.
  <S, N, M, E> StateGraph<S, E> runOnce(
      TransitionCache<S, N, M, E> cache, SearchTask<S, N, M, E> task) {
    var evaluator = new PropertyEvaluator<>(task.questions(), cache);
    var graph =
        new Watchdog(task.limits().time())
            .call(() -> new StateGraph<>(cache, evaluator, task.questions()));
    if (!laterPredicates.isEmpty()
        && cache.isMachine()
        && cache.numbered == null
        && cache.renamings == null) {
      graph.recordedSteps = new RecordedSteps();
    }
    var checkpoints = task.checkpoints();
    boolean done = false;
    try {
      if (checkpoints != null) {
        checkpoints.begin(graph, cache);
      }
      new Exploration<>(cache, evaluator, graph, task, earlyStop, threads).run();
      done = true;
    } finally {
      if (checkpoints != null) {
        checkpoints.end(done);
      }
    }
    return graph;
  }
}
