package tern.engine.reduce;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Step;
import tern.engine.explore.StateGraph;
import tern.engine.reflect.Details;
import tern.engine.usercode.Watchdog;

/// Tests the symmetry of a [SymmetryReduction] on a sample of states: each must step to the same
/// representatives as its own representative.
final class SymmetrySample<S, E> {
  /// The size of each of the two samples: from random walks, and from the search.
  private static final int SIZE = 1_000;

  private static final int MAX_WALK_LENGTH = 50;

  private final SymmetryReduction<S, E> reduction;
  private final SplittableRandom random = new SplittableRandom(0);
  private final Set<S> tested = new HashSet<>();

  private SymmetrySample(SymmetryReduction<S, E> reduction) {
    this.reduction = reduction;
  }

  /// Tests states of random walks through the unreduced protocol, and successors of states from all
  /// depths of `graph`, until time is up. Returns the number of distinct states tested.
  static <S, E> int test(SymmetryReduction<S, E> reduction, StateGraph<S, E> graph) {
    var sample = new SymmetrySample<>(reduction);
    sample.testWalks();
    sample.testSuccessors(graph);
    return sample.tested.size();
  }

  private void testWalks() {
    var starts = reduction.realStarts();
    int taken = 0;
    while (taken < SIZE) {
      S state = starts.get(random.nextInt(starts.size()));
      for (int i = 0; i < MAX_WALK_LENGTH && state != null; i++, taken++) {
        requireSameSuccessors(state);
        if (Watchdog.isOverdue()) {
          return;
        }
        state = anySuccessor(state);
      }
    }
  }

  private void testSuccessors(StateGraph<S, E> graph) {
    for (long i = 0; i < SIZE && !Watchdog.isOverdue(); i++) {
      S state = anySuccessor(graph.state((int) (i * graph.size() / SIZE)));
      if (state != null) {
        requireSameSuccessors(state);
      }
    }
  }

  private @Nullable S anySuccessor(S state) {
    var steps = reduction.possibleRealSteps(state);
    return steps.isEmpty() ? null : steps.get(random.nextInt(steps.size())).next();
  }

  private void requireSameSuccessors(S state) {
    Watchdog.at("a random walk that tests the symmetry");
    if (tested.add(state)) {
      S chosen = reduction.reduce(state);
      if (!Details.areSame(chosen, state)) {
        var own = successors(state);
        var others = successors(chosen);
        requireMatched(own, state, others, chosen);
        requireMatched(others, chosen, own, state);
      }
    }
  }

  /// Returns the representatives of a state's successors, each with the first step to it.
  private Map<S, Step<S, E>> successors(S state) {
    var successors = new LinkedHashMap<S, Step<S, E>>();
    for (var step : reduction.possibleRealSteps(state)) {
      successors.putIfAbsent(reduction.reduce(step.next()), step);
    }
    return successors;
  }

  private void requireMatched(Map<S, Step<S, E>> own, S state, Map<S, ?> others, S other) {
    own.forEach((next, step) -> {
      if (!others.containsKey(next)) {
        throw reduction.unmatched(step, state, other);
      }
    });
  }
}
