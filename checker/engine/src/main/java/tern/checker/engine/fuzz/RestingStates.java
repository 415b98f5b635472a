package tern.checker.engine.fuzz;

import static tern.checker.engine.reflect.HashMixer.mix;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import tern.checker.engine.Variables;
import tern.checker.engine.fuzz.StallSearch.Point;

/// The states from which a [StallSearch] resumes. For each value of each of the [Variables], it
/// offers only the states that reach the value with the fewest optional steps and stalled actions,
/// because those have the most budget left.
final class RestingStates {
  /// The number of an additional variable: the stalled actions, with the budget spent.
  private static final int STALLED = -1;

  // The numbers of random candidates of which a draw takes the least drawn.
  private static final int VALUE_CONTESTANTS = 3;
  private static final int STATE_CONTESTANTS = 16;

  /// A candidate for a draw, with the number of times that it has been drawn.
  private static final class Counted<T> {
    T value;
    long draws;

    Counted(T value) {
      this.value = value;
    }
  }

  /// The states that give a variable one value at the lowest cost.
  private record Cheapest(int cost, List<Counted<Point>> states) {}

  private final SplittableRandom random;
  private final Variables variables = new Variables();
  private final Map<Long, Counted<Point>> states = new HashMap<>();
  private final Map<Long, Counted<Cheapest>> values = new HashMap<>();
  private final Map<Integer, List<Counted<Cheapest>>> valuesOfVariable = new HashMap<>();

  /// The values of each variable that has had more than one.
  private final List<List<Counted<Cheapest>>> varying = new ArrayList<>();

  RestingStates(SplittableRandom random) {
    this.random = random;
  }

  boolean isEmpty() {
    return varying.isEmpty();
  }

  /// Returns the number of states and values that this object keeps in memory.
  int size() {
    return states.size() + values.size() + variables.size();
  }

  /// Adds a state, whose nodes have the given values.
  void add(Point point, List<?> nodes) {
    var actions = point.stalledActions();
    long stalled = mix(point.spentHash(), actions.hashCode());
    long[] hashes = variables.hashes(nodes);
    var state = new Counted<>(point);
    var known = states.putIfAbsent(mix(stalled, Arrays.stream(hashes).sum()), state);
    if (known == null) {
      int cost = actions.size() + point.optionalSteps();
      index(STALLED, stalled, cost, state);
      for (int variable = 0; variable < hashes.length; variable++) {
        index(variable, hashes[variable], cost, state);
      }
    } else if (point.stalls().size() <= known.value.stalls().size()) {
      known.value = point;
    }
  }

  /// Offers a state for one value of a variable, unless a cheaper state has that value.
  private void index(int variable, long hash, int cost, Counted<Point> state) {
    var group = values.get(mix(hash, variable));
    if (group == null) {
      group = new Counted<>(new Cheapest(cost, new ArrayList<>()));
      values.put(mix(hash, variable), group);
      var all = valuesOfVariable.computeIfAbsent(variable, unused -> new ArrayList<>());
      all.add(group);
      // The additional variable counts as varying from the start, so that there is one to draw.
      int valuesToVary = variable == STALLED ? 1 : 2;
      if (all.size() == valuesToVary) {
        varying.add(all);
      }
    } else if (cost < group.value.cost) {
      group.value = new Cheapest(cost, new ArrayList<>());
      group.draws = 0;
    }
    if (cost == group.value.cost) {
      group.value.states.add(state);
    }
  }

  /// Draws a variable, a value and a state, with a preference for those that were rarely drawn.
  Point draw() {
    var cheapest = leastDrawn(VALUE_CONTESTANTS, () -> any(any(varying)));
    return leastDrawn(STATE_CONTESTANTS, () -> any(cheapest.states));
  }

  private static <T> T leastDrawn(int contestants, Supplier<Counted<T>> source) {
    var best = source.get();
    for (int i = 1; i < contestants; i++) {
      var other = source.get();
      best = other.draws < best.draws ? other : best;
    }
    best.draws++;
    return best.value;
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
