package tern.engine.explore;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import tern.checker.engine.NodeSystem;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.system.ExplorationException;
import tern.engine.system.Guard;
import tern.engine.system.OnException;
import tern.engine.system.Question;
import tern.engine.system.Thrown;
import tern.engine.usercode.Watchdog;

/// A state graph that grows only by the states that its caller chooses to expand. Not thread-safe.
public final class LazyStateGraph<S, N, E> {
  private final TransitionCache<S, N, ?, E> cache;
  private final List<Question<S, N>> questions;
  private final Worker<S, N, ?, E> worker;
  private final StateGraph<S, E> graph;
  private final LimitMonitor limitMonitor;

  /// Creates a graph of the initial states.
  public LazyStateGraph(
      NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions, Limits limits) {
    // Storage by component may lose the order of a collection, and this search cannot start again.
    this.cache = TransitionCache.byNode(Guard.of(system), OnException.RETHROW);
    this.questions = questions;
    var evaluator = new PropertyEvaluator<>(questions, cache);
    this.worker = new Worker<>(cache, evaluator);
    this.graph = new StateGraph<>(cache, evaluator, questions);
    this.limitMonitor = new LimitMonitor(limits, cache.tree);
  }

  /// Returns the graph. It has the steps of the expanded states, but no counts or verdicts.
  public StateGraph<S, E> graph() {
    return graph;
  }

  /// Adds the successors of a state to the graph. Returns false instead if a limit has been
  /// reached.
  ///
  /// @throws ExplorationException if the system or a question throws
  public boolean expand(int number) {
    if (limitMonitor.isTooMany(graph.size()) || limitMonitor.check().isPresent()) {
      return false;
    }
    Watchdog.at((Supplier<String>) () -> graph.eventsWithoutLock(number));
    try {
      worker.forEachStep(
          graph.root(number), (event, root) -> graph.addWithEvent(root, number, event));
      if (!graph.questions().isEmpty()) {
        var _ = graph.isTrue(0, number); // evaluates all questions, any of which may throw
      }
    } catch (RuntimeException | Error e) {
      if (e instanceof Error && !Thrown.isViolation(e)) {
        throw e;
      }
      throw new ExplorationException(number, e).after(graph.eventsTo(number));
    }
    return true;
  }

  /// Tests whether the system can tell the states that have been `expanded` from the equal but
  /// distinguishable ones that were merged with them.
  ///
  /// @param isSample whether a sample will do, even for an order that a collection promises
  public Optional<MergeCheck<S, E>> checkMerges(
      IntPredicate expanded, boolean isSample, Limits limits) {
    return cache.hasMerged()
        ? Optional.of(
            MergeCheck.run(
                cache,
                questions,
                /* otherPredicates= */ List.of(),
                graph,
                expanded,
                isSample,
                limits))
        : Optional.empty();
  }

  /// Throws an `InvalidProtocolException` if the system has changed a stored value in place.
  public void requireUnchanged() {
    cache.requireUnchanged();
  }
}
