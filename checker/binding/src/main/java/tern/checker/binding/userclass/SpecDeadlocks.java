package tern.checker.binding.userclass;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import tern.checker.conform.SpecEvaluator;
import tern.checker.engine.StateGraph;
import tern.checker.value.SpecState;

/// The states of a spec that were found to have no step. A state graph cannot tell them from states
/// whose steps a constraint has cut off, so [SpecMachine] records them as it expands states.
final class SpecDeadlocks {
  private static final int MAX_STATES = 100_000;

  private final SpecPredicates predicates;
  private final Set<SpecState> states = ConcurrentHashMap.newKeySet();

  /// Whether a deadlock needs a warning, as the configuration does not say if it is an error.
  private final boolean needsWarning;

  SpecDeadlocks(SpecEvaluator spec, SpecPredicates predicates) {
    this.predicates = predicates;
    this.needsWarning = spec.isSilentOnDeadlock();
  }

  /// Records a state without a step, if it needs a warning and there is room.
  void add(SpecState state) {
    if (needsWarning && states.size() < MAX_STATES) {
      states.add(state);
    }
  }

  /// Returns the number of the first recorded state in `graph` that TLC would report as a deadlock.
  Optional<Integer> firstIn(StateGraph<?, ?> graph) {
    if (states.isEmpty()) {
      return Optional.empty();
    }
    return IntStream.range(0, graph.expanded())
        .filter(it ->
            graph.state(it) instanceof SpecState state
                && states.contains(state)
                && predicates.isWithinConstraints(state))
        .boxed()
        .findFirst();
  }
}
