package tern.tla.referee;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import tern.checker.value.Value;

/// Chooses some of the states that a search or a walk visits, without knowing their number. The
/// choice depends only on their order.
final class StateSample {
  /// An odd number whose multiples, modulo 2^32, are scattered evenly.
  private static final int STRIDE = 0x9E3779B1;

  private final int size;
  private final Set<String> actions = new HashSet<>();
  private final List<Value> firstSources = new ArrayList<>();
  private final List<Value> levels = new ArrayList<>();

  /// The `size` states with the lowest ranks so far.
  private final NavigableMap<Integer, Value> scattered = new TreeMap<>();

  private int rank;

  StateSample(int size) {
    this.size = size;
  }

  void add(Value state, List<Transition> steps) {
    boolean hasNewAction = false;
    for (var step : steps) {
      hasNewAction |= actions.add(step.action().name());
    }
    if (hasNewAction) {
      firstSources.add(state);
    }
    rank += STRIDE;
    scattered.put(rank, state);
    if (scattered.size() > size) {
      scattered.pollLastEntry();
    }
  }

  void addLevel(Value state) {
    levels.add(state);
  }

  /// Returns the source of a step of each action, a state of each level, and others up to the size
  /// of the sample. Of more levels than that size, it takes evenly spaced ones, including the last.
  List<Value> states() {
    var states = new LinkedHashSet<>(firstSources);
    for (int level = levels.size() - 1; level >= 0; level -= Math.ceilDiv(levels.size(), size)) {
      states.add(levels.get(level));
    }
    scattered.values().stream().takeWhile(_ -> states.size() < size).forEach(states::add);
    return List.copyOf(states);
  }
}
