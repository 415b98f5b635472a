package tern.binding.spec;

import static tern.binding.spec.SpecRequests.ask;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.Bool;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcException;

/// Has TLC evaluate some invariants and constraints of a spec, all in one request, and caches the
/// results for recent states. This class is thread-safe.
final class TlcPredicates {
  private static final int MAX_CACHED_STATES = 100_000;

  private final SpecEvaluator spec;
  private final SpecErrors errors;

  /// The names of the invariants and the constraints.
  private final List<String> predicates;

  /// The predicates that are false in each of the recent states.
  private final Map<SpecState, List<String>> cache = new ConcurrentHashMap<>();

  TlcPredicates(SpecEvaluator spec, SpecErrors errors, List<String> predicates) {
    this.spec = spec;
    this.errors = errors;
    this.predicates = predicates;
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
