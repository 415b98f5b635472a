package tern.engine.explore;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.engine.explore.StateGraph.Caught;
import tern.engine.moves.Expander;
import tern.engine.moves.NumberedStates;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.SleepSets;
import tern.engine.moves.StateBatch;
import tern.engine.moves.TransitionCache;
import tern.engine.store.PairBatch;
import tern.engine.store.PairTable;
import tern.engine.store.RecentRoots;
import tern.engine.store.VectorTree;
import tern.engine.system.ExplorationException;
import tern.engine.system.Thrown;
import tern.engine.usercode.Watchdog;

/// The per-thread part of an exploration, which computes the successors of states and evaluates the
/// properties (`Question`s) on them. Not thread-safe.
final class Worker<S, N, M, E> {
  /// The index of the goal among the questions of a search that ends at a goal.
  private static final int GOAL = 0;

  private final TransitionCache<S, N, M, E> cache;
  private final PairTable roots;
  private final PropertyEvaluator<S, N> evaluator;
  private final Expander<S, N, M, E> expander;
  private final Successors successors;
  private final RecentRoots recent = new RecentRoots();
  private final PairBatch rootBatch = new PairBatch();
  private final StateBatch stateBatch;

  /// The questions that are false in the current state.
  private final BitSet falses = new BitSet();

  /// A callback for the steps of a state.
  @FunctionalInterface
  interface StepVisitor {
    /// Visits one step. `event` is the event's id, and `root` is the successor state in compressed
    /// form; see `VectorTree`.
    void step(int event, long root);
  }

  Worker(TransitionCache<S, N, M, E> cache, PropertyEvaluator<S, N> evaluator) {
    this.cache = cache;
    this.roots = cache.tree.root();
    this.evaluator = evaluator;
    this.expander = new Expander<>(cache);
    expander.setIdleSteps(evaluator.idleSteps());
    this.successors = new Successors(cache.tree);
    this.stateBatch = new StateBatch(cache.tree);
  }

  /// Expands the states of a chunk and evaluates the questions on them. An interrupt of a
  /// `NumberedMachine` leaves the rest of the chunk unexpanded.
  ///
  /// @param isOverdue whether to leave the rest of the chunk unexpanded. It is asked only for a
  ///   user's protocol, and only after the first state.
  void expand(Chunk chunk, SleepSets sleepSets, SearchTask.Until until, BooleanSupplier isOverdue) {
    var collector =
        cache.numbered == null ? new Collector(chunk) : collectorOf(cache.numbered, chunk);
    successors.clear();
    for (int index = 0; index < chunk.assigned() && chunk.goalState == Chunk.NONE; index++) {
      int number = chunk.from + index;
      if (cache.runsUserCode) {
        Watchdog.at(chunk);
        if (index > 0 && isOverdue.getAsBoolean()) {
          break;
        }
      }
      try {
        int inBatch = index % StateBatch.MAX;
        if (inBatch == 0) {
          readBatch(number, Math.min(StateBatch.MAX, chunk.assigned() - index));
        }
        expander.loadFromBatch(stateBatch, inBatch, sleepSet(sleepSets, number));
        check(/* initial= */ number < cache.starts(), collector);
        addResults(chunk, number);
        if (until == SearchTask.Until.GOAL && !falses.get(GOAL)) {
          chunk.goalState = number;
        }
      } catch (RuntimeException e) {
        if (cache.isInterrupted()) {
          break;
        }
        throw new ExplorationException(number, e);
      } catch (Error e) {
        if (cache.runsUserCode && Thrown.isViolation(e)) {
          throw new ExplorationException(number, e);
        }
        throw e;
      }
    }
    Watchdog.inOwnCode();
    chunk.findings = cache.round == null ? null : expander.takeFindings();
    successors.compressWaiting();
    chunk.addSuccessors(successors, recent);
    chunk.dropKnown(roots, rootBatch);
  }

  /// Returns the steps that may be skipped in a state.
  private long sleepSet(SleepSets sleepSets, int number) {
    // Of two orders of independent steps, only one may stay within a bound. A skipped step has no
    // whole successor to test.
    boolean needsAllSteps = cache.isBounded() || evaluator.readsWholeSteps();
    return needsAllSteps ? SleepSets.EMPTY : sleepSets.get(number);
  }

  /// Adds the results of the state that has just been checked to its chunk.
  private void addResults(Chunk chunk, int number) {
    chunk.outside += expander.isOutside() ? 1 : 0;
    chunk.endState(number, falses, expander.failure());
    for (int i = 0; i < expander.thrown().size(); i++) {
      chunk.addException(new Caught(expander.thrown().get(i), number));
    }
  }

  /// Decompresses `count` states, of which the first has this number.
  private void readBatch(int number, int count) {
    stateBatch.read(number, count);
    expander.expect(stateBatch, count);
  }

  /// Returns the questions that are false in a state.
  BitSet falseQuestions(long root, boolean initial) {
    expander.load(root);
    check(initial, (event, fair, next, changed) -> checkStep(next));
    return falses.get(0, evaluator.size()); // a copy
  }

  Expander<S, N, M, E> expander() {
    return expander;
  }

  /// Returns the questions that are false in the state that the [#expander] has loaded from a
  /// vector, and passes each step to `visitor`. The result is valid until the next call.
  BitSet checkLoaded(boolean initial, Expander.Visitor visitor) {
    expander.identifyNodes();
    check(
        initial,
        (event, fair, next, changed) -> {
          checkStep(next);
          visitor.step(event, fair, next, changed);
        });
    return falses;
  }

  /// Evaluates all properties in the expander's current state, and leaves the results in `falses`.
  /// The properties of steps are the exception: each step is passed to `visitor`, and every visitor
  /// of this class evaluates them with [#checkStep].
  private void check(boolean initial, Expander.Visitor visitor) {
    falses.clear();
    boolean hasFairStep = expander.forEachStep(visitor);
    if (initial) {
      evaluator.checkStart(expander.cells(), falses);
    }
    evaluator.checkState(expander, hasFairStep, falses);
    if (cache.round != null && !expander.isOutside()) {
      evaluator.requireStutteringAllowed(expander.cells());
    }
  }

  private void checkStep(int[] next) {
    try {
      evaluator.checkStep(expander.cells(), next, expander, falses);
    } catch (Throwable e) {
      if (!expander.recoverFromProtocol(e)) {
        throw e;
      }
    }
  }

  /// A visitor that checks each step against the properties and counts it. It also collects the
  /// step's successor, unless the step is skipped because that successor is already known.
  private final class Collector implements Expander.Visitor {
    private final Chunk chunk;

    Collector(Chunk chunk) {
      this.chunk = chunk;
    }

    @Override
    public void step(int event, boolean fair, int[] next, long changed) {
      checkStep(next);
      if (!fair) {
        chunk.markOptional();
      }
      chunk.countStep(event);
      if (cache.renamings == null) {
        // The graph keeps the event of a state machine's step, and the sleep set of any other.
        long note = cache.isMachine() ? event : expander.successorSleepSet();
        successors.add(next, changed, note);
      } else { // every cell may change, and a sleep set would name the steps of other nodes
        successors.add(cache.renamings.representative(next), VectorTree.ALL_CELLS, SleepSets.EMPTY);
      }
    }

    @Override
    public void skippedStep(int event, int[] next) {
      checkStep(next);
      chunk.countSkippedStep(event);
    }
  }

  /// Returns the counterpart of a [Collector] for a `NumberedMachine`. Under a reduction, it skips
  /// each successor whose class has a state in the graph.
  private Expander.Visitor collectorOf(NumberedStates<S, E> numbered, Chunk chunk) {
    boolean isReduced = numbered.isReduced();
    return (event, fair, next, changed) -> {
      checkStep(next);
      int classId = isReduced ? expander.successorClass() : 0;
      if (isReduced && numbered.firstOf(classId) != NumberedStates.NONE) {
        chunk.countSkippedStep(numbered.actionId(event));
      } else {
        chunk.countStep(numbered.actionId(event));
        successors.add(next, changed, PairTable.pair(classId, event));
      }
    };
  }

  // Queries on stored states, for StateGraph.

  /// Returns the initial state with index `start`, in compressed form; see `VectorTree`.
  long initial(int start) {
    return expander.loadInitial(start);
  }

  S state(long root) {
    expander.load(root);
    return expander.state();
  }

  void forEachStep(long root, StepVisitor visitor) {
    expander.load(root);
    expander.forEachStep(
        (event, fair, next, changed) -> visitor.step(event, expander.root(next, changed)));
  }

  /// Returns the first event that leads from one state to another. Both states are in compressed
  /// form; see `VectorTree`.
  E eventBetween(long from, long to) {
    var between = new ArrayList<Integer>();
    forEachStep(
        from,
        (event, root) -> {
          if (root == to) {
            between.add(event);
          }
        });
    return cache.event(between.getFirst());
  }

  /// Finds the first step that leaves a given state and violates a given property of steps. Returns
  /// empty if there is none.
  ///
  /// @param question the property's index
  /// @param root the state in compressed form
  Optional<Step<S, E>> firstViolatingStep(int question, long root) {
    var finder = new ViolatingStepFinder(question);
    falses.clear();
    expander.load(root);
    expander.forEachStep(finder);
    return Optional.ofNullable(finder.step);
  }

  /// A visitor that keeps the first step that violates one property.
  private final class ViolatingStepFinder implements Expander.Visitor {
    private final int question;
    private @Nullable Step<S, E> step;

    ViolatingStepFinder(int question) {
      this.question = question;
    }

    @Override
    public void step(int event, boolean fair, int[] next, long changed) {
      checkStep(next);
      if (step == null && falses.get(question)) {
        step = new Step<>(cache.event(event), cache.state(next));
      }
    }
  }
}
