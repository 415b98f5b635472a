package tern.checker.engine;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.guard.Watchdog;

/// Finds out whether a protocol can tell [twins][tern.checker.engine.reflect.Details] apart, after
/// a search has merged some. It explores the protocol with twins kept apart, and compares each
/// state with the merged one. If all of them behave alike, the merged graph is exact.
@Internal
public final class TwinSearch<S, E> {
  /// The number of states at which this search gives up, as a set of n elements has n! orders.
  private static final int MOST_STATES = 100_000;

  private final SortedSet<String> fields;
  private @Nullable Witness<S, E> witness;
  private boolean exact;

  /// The state `twin` of the graph `apart`, which behaves unlike the equal state `merged`.
  public record Witness<S, E>(StateGraph<S, E> apart, int twin, int merged) {}

  /// Runs the search, unless `graph` has merged no twins.
  ///
  /// @param expanded whether a state of `graph` has been expanded
  <N> TwinSearch(
      TransitionCache<S, N, ?, E> cache,
      List<Question<S, N>> questions,
      StateGraph<S, E> graph,
      IntPredicate expanded,
      Limits limits) {
    fields = cache.twins.fields();
    exact = fields.isEmpty();
    // A field that equals ignores may be meant to make an infinite graph finite.
    if (!exact && cache.twins.differOnlyInOrder()) {
      var small = new Limits(Math.min(MOST_STATES, limits.states()), limits.time(), limits.heap());
      exact =
          new Watchdog(limits.time())
              .call(() ->
                  search(
                      new LazyStateGraph<>(
                          TransitionCache.apart(cache.system, false), questions, small),
                      graph,
                      expanded));
      exact &= !cache.dropsTwins();
    }
  }

  private boolean search(
      LazyStateGraph<S, ?, E> search, StateGraph<S, E> graph, IntPredicate expanded) {
    var apart = search.graph();
    var counterparts = apart.counterparts(graph);
    var ours = apart.cursor();
    var theirs = graph.cursor();
    for (int twin = 0; twin < apart.size(); twin++) {
      int merged = counterparts.state(twin);
      if (merged != Counterparts.ABSENT && expanded.test(merged)) {
        try {
          if (!search.expand(twin)) {
            return false;
          } else if (behaviour(apart, ours, twin, counterparts::state)
              .equals(behaviour(graph, theirs, merged, it -> it))) {
            continue;
          }
        } catch (ExplorationException | InvalidProtocolException ignored) {
          // A search with twins kept apart reports it.
        }
        witness = new Witness<>(apart, twin, merged);
        return false;
      }
    }
    return true;
  }

  /// Returns all that a verdict on safety can depend on in one state.
  private Set<Object> behaviour(
      StateGraph<S, E> graph, Cursor<S, E> cursor, int state, IntUnaryOperator merged) {
    var all = new HashSet<Object>();
    cursor.go(state);
    cursor.forEachStep((event, owed, next) ->
        all.add(List.of(cursor.event(event), owed, merged.applyAsInt(next))));
    all.add(List.of(Optional.ofNullable(cursor.failure()), cursor.isQuiet(), cursor.lacksSteps()));
    for (int question = 0; question < graph.questions().size(); question++) {
      all.add(List.of(question, graph.isTrue(question, state)));
    }
    return all;
  }

  /// Returns a state that shows that the protocol tells twins apart.
  public Optional<Witness<S, E>> witness() {
    return Optional.ofNullable(witness);
  }

  /// Returns a warning if twins were merged that may behave differently.
  ///
  /// @param more whether the verdicts depend on predicates that this search has not evaluated
  public Optional<String> warning(boolean more) {
    return fields.isEmpty() || (exact && !more)
        ? Optional.empty()
        : Optional.of(
            "equal values differ in %s, but only one of them was explored, which may hide a violation: use a List if the order matters, Set.copyOf or Map.copyOf if it does not, and mark a field that is only a cache as transient"
                .formatted(String.join(" and ", fields)));
  }
}
