package tern.checker.engine;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.usercode.Watchdog;

/// Finds out whether a protocol can tell apart the equal but
/// [distinguishable][tern.checker.engine.reflect.Details] values that a search has merged. It
/// explores the protocol with such values kept apart, and compares each state with the merged one.
/// If all of them behave alike, the merged graph is exact.
@Internal
public final class MergeCheck<S, E> {
  /// The number of states at which this search gives up, as a set of n elements has n! orders.
  private static final int MAX_STATES = 100_000;

  private final SortedSet<String> fields;
  private @Nullable Witness<S, E> witness;

  /// Whether the merged graph is known to be exact.
  private boolean exact;

  /// The state `unmerged` of the graph `apart`, which behaves unlike the equal state `merged`.
  public record Witness<S, E>(StateGraph<S, E> apart, int unmerged, int merged) {}

  /// Runs the search, unless `graph` has merged no distinguishable values.
  ///
  /// @param expanded whether a state of `graph` has been expanded
  <N> MergeCheck(
      TransitionCache<S, N, ?, E> cache,
      List<Question<S, N>> questions,
      StateGraph<S, E> graph,
      IntPredicate expanded,
      Limits limits) {
    fields = cache.mergedValues.fields();
    if (fields.isEmpty()) {
      exact = true;
    } else if (!cache.mergedValues.differOnlyInOrder()) {
      exact = false; // a field that equals ignores may be meant to make an infinite graph finite
    } else {
      var small = small(limits);
      Supplier<Boolean> comparison =
          () -> {
            var apart = TransitionCache.apart(cache.system, OnException.RETHROW);
            return behavesAlike(new LazyStateGraph<>(apart, questions, small), graph, expanded);
          };
      exact = new Watchdog(limits.time()).call(comparison) && !cache.mayHaveDroppedMessages();
    }
  }

  /// Whether the values that a cache has merged call for a search.
  static boolean compares(TransitionCache<?, ?, ?, ?> cache) {
    return !cache.mergedValues.fields().isEmpty() && cache.mergedValues.differOnlyInOrder();
  }

  /// Returns the limits of the search.
  static Limits small(Limits limits) {
    return new Limits(Math.min(MAX_STATES, limits.states()), limits.time(), limits.heap());
  }

  /// Records that the compared graph is only a part of the one that the verdicts rest on.
  void markInexact() {
    exact = false;
  }

  /// Expands `search`, and returns whether each of its states behaves like the equal one in
  /// `graph`. Records the first state that does not as the witness. Also returns false at a limit.
  private boolean behavesAlike(
      LazyStateGraph<S, ?, E> search, StateGraph<S, E> graph, IntPredicate expanded) {
    var apart = search.graph();
    var counterparts = apart.counterparts(graph);
    var apartCursor = apart.cursor();
    var mergedCursor = graph.cursor();
    for (int unmerged = 0; unmerged < apart.size(); unmerged++) {
      int merged = counterparts.state(unmerged);
      if (merged != Counterparts.ABSENT && expanded.test(merged)) {
        try {
          if (!search.expand(unmerged)) {
            return false;
          } else if (behaviour(apart, apartCursor, unmerged, counterparts::state)
              .equals(behaviour(graph, mergedCursor, merged, it -> it))) {
            continue;
          }
        } catch (ExplorationException | InvalidProtocolException ignored) {
          // The search that keeps distinguishable values apart reports it.
        }
        witness = new Witness<>(apart, unmerged, merged);
        return false;
      }
    }
    return true;
  }

  /// Returns the facts that a verdict on safety can depend on in one state.
  private Set<Object> behaviour(
      StateGraph<S, E> graph, Cursor<S, E> cursor, int state, IntUnaryOperator merged) {
    var all = new HashSet<Object>();
    cursor.go(state);
    cursor.forEachStep((event, fair, next) ->
        all.add(List.of(cursor.event(event), fair, merged.applyAsInt(next))));
    all.add(List.of(Optional.ofNullable(cursor.failure()), cursor.isQuiet(), cursor.lacksSteps()));
    for (int question = 0; question < graph.questions().size(); question++) {
      all.add(List.of(question, graph.isTrue(question, state)));
    }
    return all;
  }

  /// Returns a state that shows that the protocol tells merged values apart.
  public Optional<Witness<S, E>> witness() {
    return Optional.ofNullable(witness);
  }

  /// Returns a warning if values were merged that may behave differently.
  ///
  /// @param hasOtherPredicates whether the verdicts depend on predicates that this search has not
  ///   evaluated
  public Optional<String> warning(boolean hasOtherPredicates) {
    return fields.isEmpty() || (exact && !hasOtherPredicates)
        ? Optional.empty()
        : Optional.of(
            "equal values differ in %s, but only one of them was explored, which may hide a violation: use a List if the order matters, Set.copyOf or Map.copyOf if it does not, and mark a field that is only a cache as transient"
                .formatted(String.join(" and ", fields)));
  }
}
