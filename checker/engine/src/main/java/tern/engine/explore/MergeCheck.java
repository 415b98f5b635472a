package tern.engine.explore;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.engine.moves.TransitionCache;
import tern.engine.system.MergedValues;
import tern.engine.system.Question;
import tern.engine.text.Doubt;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.usercode.Watchdog;

/// Tests the rule that equal states behave alike, for the
/// [distinguishable][tern.engine.reflect.Details] values that a search has merged. It compares the
/// states of an [ApartSearch] with the merged ones.
///
/// A protocol may rely on a [promised][tern.engine.reflect.Details#promised] detail, so there the
/// test is complete, or else leaves a [#doubt]. For the order of a hash collection it is complete
/// only on a small graph. An incomplete test takes a sample: the states nearest to the start, and
/// those of random walks. Neither depends on the numbers or the stored values of the merged graph,
/// which vary with its threads.
public final class MergeCheck<S, E> {
  /// The number of states with their values apart up to which promised details are all tested.
  private static final int MAX_STATES = 1_000_000;

  /// The expected number of such states up to which a sample includes them all.
  private static final int MAX_SAMPLE = 100_000;

  /// The number of variants that are compared however far from the start they are. A variant is a
  /// state that equals an earlier one.
  private static final int MIN_VARIANTS = 16;

  /// The number of levels beyond the merged graph's depth at which a sample's first part ends. A
  /// field that `equals` ignores may count forever.
  private static final int MAX_EXTRA_LEVELS = 1_000;

  /// The walks take this many steps, or more on a large graph.
  private static final int MIN_WALK_STEPS = 4_000;

  private static final int STATES_PER_WALK_STEP = 200;

  private final ApartSearch<S, ?, E> search;
  private final StateGraph<S, E> graph;
  private final IntPredicate expanded;
  private final LimitMonitor limitMonitor;

  /// The names of the fields whose variants must all be tested; empty if a sample will do.
  private final Optional<String> promised;

  /// The states of `search` that have been compared, and the merged ones that they equal.
  private final BitSet compared = new BitSet();

  private final BitSet comparedMerged = new BitSet();
  private int variants;
  private boolean isComplete;
  private @Nullable Witness<S, E> witness;
  private @Nullable Stop stop;

  /// The state `unmerged` of the graph `apart`, which behaves unlike the equal state `merged`.
  public record Witness<S, E>(StateGraph<S, E> apart, int unmerged, int merged) {}

  private MergeCheck(
      ApartSearch<S, ?, E> search,
      StateGraph<S, E> graph,
      IntPredicate expanded,
      Optional<String> promised,
      Limits limits) {
    this.search = search;
    this.promised = promised;
    this.graph = graph;
    this.expanded = expanded;
    this.limitMonitor =
        new LimitMonitor(
            new Limits(Limits.NONE.states(), limits.time(), limits.heap()), search.cache.tree);
  }

  /// Runs the test on a graph whose cache has merged values.
  ///
  /// @param otherPredicates the predicates beside the questions on which a verdict depends
  /// @param expanded whether a state of `graph` has been expanded
  /// @param isSample whether the caller asks only for a sample, even of promised details
  static <S, N, E> MergeCheck<S, E> run(
      TransitionCache<S, N, ?, E> cache,
      List<Question<S, N>> questions,
      List<Predicate<S>> otherPredicates,
      StateGraph<S, E> graph,
      IntPredicate expanded,
      boolean isSample,
      Limits limits) {
    var promised = cache.mergedValues.promisedNames().filter(_ -> !isSample);
    Function<TransitionCache<S, N, ?, E>, MergeCheck<S, E>> test =
        apart -> {
          var search = new ApartSearch<>(apart, cache, questions, graph, otherPredicates);
          var check = new MergeCheck<>(search, graph, expanded, promised, limits);
          check.compareNearest();
          check.compareOnWalks();
          return check;
        };
    var watchdog = new Watchdog(limits.time());
    var apart = watchdog.call(cache::apart);
    var check = watchdog.call(() -> test.apply(apart));
    // A channel that is a set keeps the first of equal messages, so no run delivers the others.
    if (!check.isOver() && apart.mayHaveRefusedMessages()) {
      var withLast = watchdog.call(() -> test.apply(apart.apartWithLastMessages()));
      return withLast.isOver() || (check.isComplete && !withLast.isComplete) ? withLast : check;
    }
    return check;
  }

  /// Returns the limits of a search that stands in for a reduced graph.
  static Limits small(Limits limits, MergedValues merged) {
    int states = merged.promisedNames().isPresent() ? MAX_STATES : MAX_SAMPLE;
    return new Limits(Math.min(states, limits.states()), limits.time(), limits.heap());
  }

  /// Compares states in breadth-first order, until it is clear that there are too many.
  private void compareNearest() {
    var apart = search.apart;
    boolean mustTryAll = promised.isPresent() && graph.size() <= MAX_STATES;
    var found = new BitSet();
    int counted = 0;
    int distinct = 0;
    int levelEnd = apart.size();
    int levelsLeft = graph.depth() + MAX_EXTRA_LEVELS;
    for (int state = 0; state < apart.size(); state++) {
      if (state == levelEnd) {
        levelEnd = apart.size();
        levelsLeft--;
      }
      // The rest of the graph is likely to have at least as many variants of each state.
      boolean isLarge =
          variants >= MIN_VARIANTS && (long) graph.size() * counted > (long) MAX_SAMPLE * distinct;
      boolean givesUp = mustTryAll ? apart.size() > MAX_STATES : isLarge || levelsLeft == 0;
      if (givesUp || !compare(state)) {
        return;
      }
      for (; counted < apart.size(); counted++) {
        int equal = search.counterpart(counted);
        if (equal == Counterparts.ABSENT) {
          distinct++;
        } else if (!found.get(equal)) {
          distinct++;
          found.set(equal);
        }
      }
    }
    isComplete = true;
  }

  private void compareOnWalks() {
    var random = new Random(0);
    int stepsLeft = isComplete ? 0 : Math.max(MIN_WALK_STEPS, graph.size() / STATES_PER_WALK_STEP);
    while (stepsLeft > 0 && !isOver()) {
      int state = random.nextInt(search.apart.starts());
      for (int length = 0;
          length <= 2 * graph.depth() && stepsLeft-- > 0 && compare(state);
          length++) {
        int from = state;
        var next =
            compared.get(from)
                ? search.steps(from).stream()
                    .mapToInt(Step::next)
                    .filter(it -> it != from)
                    .toArray()
                : new int[0];
        if (next.length == 0) {
          break;
        }
        state = next[random.nextInt(next.length)];
      }
    }
  }

  /// Compares a state, unless the equal one has not been expanded. Returns whether the test goes
  /// on.
  private boolean compare(int state) {
    int equal = search.counterpart(state);
    if (compared.get(state) || equal == Counterparts.ABSENT || !expanded.test(equal)) {
      return true;
    }
    stop = limitMonitor.check().orElse(null);
    if (stop == null && !search.behavesAlike(state)) {
      witness = new Witness<>(search.apart, state, equal);
    }
    variants += comparedMerged.get(equal) ? 1 : 0;
    compared.set(state);
    comparedMerged.set(equal);
    return !isOver();
  }

  private boolean isOver() {
    return witness != null || stop != null;
  }

  /// Returns a state that shows that the protocol tells merged values apart.
  public Optional<Witness<S, E>> witness() {
    return Optional.ofNullable(witness);
  }

  /// Returns the limit that has ended the test.
  public Optional<Stop> stop() {
    return Optional.ofNullable(stop);
  }

  /// Returns the number of compared states, unless those were all.
  ///
  /// @param isWhole whether the merged graph was the whole one
  public OptionalInt sampleSize(boolean isWhole) {
    return isComplete && isWhole ? OptionalInt.empty() : OptionalInt.of(compared.cardinality());
  }

  /// Returns the doubt that promised details were not all tested.
  ///
  /// @param isWhole whether the merged graph had all the states of the search
  public Optional<Warning> doubt(boolean isWhole) {
    return promised
        .filter(_ -> witness == null && !(isComplete && isWhole))
        .map(it ->
            Warning.doubt(
                Doubt.EQUAL_VALUES,
                "equal states differ in %s, with too many variants to test that they behave alike; there, keep an order in a List or drop it with Copy, and let equals compare each field exactly"
                    .formatted(it)));
  }

  /// Returns the clause that says that a result rests on a sample of this size.
  public static String sampleNote(int states) {
    return "equal states behaved alike in a sample of " + Text.count(states, "state");
  }

  /// Returns that clause as a sentence.
  public static String sampleLine(int states) {
    return "Some equal values differ; " + sampleNote(states) + ".";
  }
}
