package tern.engine.explore;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.store.IntArray;
import tern.engine.store.PairTable;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Question;
import tern.engine.system.Thrown;
import tern.engine.usercode.Watchdog;

/// A search that keeps equal but [distinguishable][tern.engine.reflect.Details] values apart,
/// beside a graph that has merged them. Its states are those of real runs, and it expands only the
/// ones that it is asked about. Not thread-safe.
final class ApartSearch<S, N, E> {
  private static final int MAX_RECENT = 1 << 16;

  /// The states that have been found.
  final StateGraph<S, E> apart;

  final TransitionCache<S, N, ?, E> cache;

  private final StateGraph<S, E> merged;
  private final List<Predicate<S>> otherPredicates;
  private final Side ofApart;
  private final Side ofMerged;
  private final Counterparts counterparts;

  /// For each state that has been looked up, one more than the number of the equal merged one.
  private final IntArray knownCounterparts = new IntArray();

  /// The behaviour of recently compared states of the merged graph.
  private final Map<Integer, Behaviour> recent = new HashMap<>();

  /// The facts about one state on which a verdict can depend, in the numbers of the merged graph.
  ///
  /// @param steps each step's event, fairness and successor, sorted and without duplicates
  /// @param truths the questions that are false, and after them the results of the other predicates
  private record Behaviour(
      List<Long> steps, BitSet truths, @Nullable String failure, List<String> thrown) {}

  /// Creates a search that has only the initial states.
  ///
  /// @param cache an unused cache that keeps values apart
  /// @param otherPredicates the predicates beside the questions that must not tell equal states
  ///   apart
  ApartSearch(
      TransitionCache<S, N, ?, E> cache,
      TransitionCache<S, N, ?, E> mergedCache,
      List<Question<S, N>> questions,
      StateGraph<S, E> merged,
      List<Predicate<S>> otherPredicates) {
    this.cache = cache;
    this.merged = merged;
    this.otherPredicates = otherPredicates;
    this.ofApart = new Side(cache, questions);
    this.ofMerged = new Side(mergedCache, questions);
    this.apart = new StateGraph<>(cache, ofApart.evaluator, questions);
    this.counterparts = apart.counterparts(merged);
  }

  /// Returns the number of the merged state that equals a state, or [Counterparts#ABSENT].
  int counterpart(int state) {
    int known = knownCounterparts.get(state) - 1;
    if (known == Counterparts.ABSENT) { // the merged graph may have grown since
      known = counterparts.state(state);
      knownCounterparts.set(state, known + 1);
    }
    return known;
  }

  /// Expands a state, and returns whether it behaves like its [#counterpart], which must have been
  /// expanded.
  boolean behavesAlike(int state) {
    int equal = counterpart(state);
    boolean isInitial = equal < merged.starts();
    Watchdog.at((Supplier<String>) () -> apart.eventsWithoutLock(state));
    if (recent.size() > MAX_RECENT) {
      recent.clear();
    }
    try {
      var expected =
          recent.computeIfAbsent(
              equal,
              it ->
                  ofMerged.behaviour(
                      merged.root(it),
                      isInitial,
                      event -> event,
                      (event, root) -> merged.successor(it, root)));
      return expected.equals(
          ofApart.behaviour(
              apart.root(state),
              isInitial,
              counterparts::event,
              (event, root) -> counterpart(apart.addWithEvent(root, state, event))));
    } catch (RuntimeException | Error e) {
      if (e instanceof Error && !Thrown.isViolation(e)) {
        throw e;
      }
      return false; // an exhaustive search with the values apart reports it
    }
  }

  /// Expands a state, and returns its steps.
  List<Step<Integer, E>> steps(int state) {
    var steps = new ArrayList<Step<Integer, E>>();
    ofApart.worker.forEachStep(
        apart.root(state),
        (event, root) ->
            steps.add(new Step<>(cache.event(event), apart.addWithEvent(root, state, event))));
    return steps;
  }

  /// Returns a real run whose events and states equal those of a path, if there is one. It has the
  /// numbers of its states.
  Optional<Path<Integer, E>> follow(Path<S, E> path) {
    var start =
        IntStream.range(0, apart.starts())
            .filter(it -> apart.state(it).equals(path.initial()))
            .findFirst();
    if (start.isEmpty()) {
      return Optional.empty();
    }
    var taken = new ArrayList<Step<Integer, E>>();
    for (var wanted : path.steps()) {
      var step =
          steps(taken.isEmpty() ? start.getAsInt() : taken.getLast().next()).stream()
              .filter(it ->
                  it.event().equals(wanted.event()) && apart.state(it.next()).equals(wanted.next()))
              .findFirst();
      if (step.isEmpty()) {
        return Optional.empty();
      }
      taken.add(step.get());
    }
    return Optional.of(new Path<>(start.getAsInt(), taken));
  }

  /// Numbers the successor of a step.
  @FunctionalInterface
  private interface Successor {
    int number(int event, long root);
  }

  /// The means to evaluate the states of one of the two graphs.
  private final class Side {
    private final PropertyEvaluator<S, N> evaluator;
    private final Worker<S, N, ?, E> worker;
    private final int questions;

    Side(TransitionCache<S, N, ?, E> cache, List<Question<S, N>> questions) {
      this.evaluator = new PropertyEvaluator<>(questions, cache);
      this.worker = new Worker<>(cache, evaluator);
      this.questions = questions.size();
    }

    Behaviour behaviour(
        long root, boolean isInitial, IntUnaryOperator events, Successor successor) {
      var expander = worker.expander();
      var steps = new ArrayList<Long>();
      expander.load(root);
      var falses =
          worker.checkLoaded(
              isInitial,
              (event, fair, next, changed) -> {
                int number = successor.number(event, expander.root(next, changed));
                steps.add(PairTable.pair(2 * events.applyAsInt(event) + (fair ? 1 : 0), number));
              });
      var truths = falses.get(0, questions);
      int bit = questions;
      truths.set(bit++, expander.isOutside());
      truths.set(bit++, holds(() -> evaluator.isQuiet(expander)));
      for (var test : otherPredicates) {
        truths.set(bit++, holds(() -> test.test(expander.state())));
      }
      var thrown = expander.thrown().stream().map(Thrown::key).sorted().toList();
      return new Behaviour(
          steps.stream().sorted().distinct().toList(), truths, expander.failure(), thrown);
    }

    /// The check of the property itself reports an exception.
    private static boolean holds(BooleanSupplier test) {
      try {
        return test.getAsBoolean();
      } catch (Throwable e) {
        CurrentViolations.requireViolation(e);
        return false;
      }
    }
  }
}
