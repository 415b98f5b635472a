package tern.binding.spec;

import static tern.binding.spec.SpecRequests.ask;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.Bool;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcException;

/// Evaluates the invariants and the constraints of a spec, all in one request to TLC, and caches
/// the results for recent states. This class is thread-safe.
public final class SpecPredicates {
  private static final int MAX_CACHED_STATES = 100_000;

  private final SpecEvaluator spec;
  private final SpecErrors errors;
  private final List<String> constraints;

  /// The names of the invariants and the constraints.
  private final List<String> predicates;

  /// The predicates that are false in each of the recent states.
  private final Map<SpecState, List<String>> cache = new ConcurrentHashMap<>();

  SpecPredicates(SpecEvaluator spec, SpecErrors errors) {
    this.spec = spec;
    this.errors = errors;
    this.constraints = spec.constraints();
    this.predicates = Stream.concat(spec.invariants().stream(), constraints.stream()).toList();
  }

  boolean hasConstraints() {
    return !constraints.isEmpty();
  }

  /// Evaluates the predicates in several states with one request.
  void prefetch(List<SpecState> states) {
    if (cache.size() + states.size() > MAX_CACHED_STATES) {
      cache.clear(); // not in the middle of these states
    }
    var unknown = states.stream().filter(it -> !isEvaluated(it)).toList();
    try {
      var variables = unknown.stream().map(SpecState::variables).toList();
      var values = spec.service().valuesInEach(predicates, variables).iterator();
      unknown.forEach(it -> remember(it, values.next()));
    } catch (TlcException | InvalidProtocolException ignored) {
      // The error is reported when its state is checked.
    }
  }

  boolean isEvaluated(SpecState state) {
    return predicates.isEmpty() || cache.containsKey(state);
  }

  public boolean isWithinConstraints(SpecState state) {
    return constraints.stream().noneMatch(it -> falseIn(state).contains(it));
  }

  /// Returns the names of the invariants and constraints that are false in a state.
  List<String> falseIn(SpecState state) {
    var known = predicates.isEmpty() ? predicates : cache.get(state);
    return known != null
        ? known
        : errors.evaluate(
            state,
            () -> remember(state, values(predicates, state)),
            () -> store(state, predicates.stream().filter(it -> isFalseAlone(it, state)).toList()));
  }

  private boolean isFalseAlone(String name, SpecState state) {
    return errors.evaluate(
        state, () -> !truth(name, values(List.of(name), state).getFirst()), () -> false);
  }

  private List<Value> values(List<String> names, SpecState state) {
    return ask(() -> spec.service().values(names, state.variables()));
  }

  /// Returns the invariants that are false in a state.
  public List<String> violatedIn(SpecState state) {
    return falseIn(state).stream().filter(spec.invariants()::contains).distinct().toList();
  }

  /// Stores and returns the predicates that are false, given the values of all.
  private List<String> remember(SpecState state, List<Value> values) {
    var next = values.iterator();
    return store(state, predicates.stream().filter(name -> !truth(name, next.next())).toList());
  }

  private List<String> store(SpecState state, List<String> found) {
    if (cache.size() > MAX_CACHED_STATES) {
      cache.clear();
    }
    cache.put(state, found);
    return found;
  }

  private static boolean truth(String name, Value value) {
    if (value instanceof Bool bool) {
      return bool.truth();
    }
    throw new InvalidProtocolException(name + " is not a boolean, but " + value, "");
  }
}
