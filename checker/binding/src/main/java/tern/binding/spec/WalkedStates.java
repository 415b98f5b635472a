package tern.binding.spec;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import tern.checker.value.SpecState;
import tern.engine.reflect.HashMixer;

/// A sample of the states that random walks have expanded. It keeps the states with the least
/// hashes, so it does not depend on the order in which threads add them. Thread-safe.
final class WalkedStates {
  static final int SIZE = 1_000;

  private static final Comparator<SpecState> BY_HASH =
      Comparator.comparingLong((SpecState it) -> HashMixer.mix(0, it.hashCode()))
          .thenComparing(SpecState::variables);

  private final TreeSet<SpecState> least = new TreeSet<>(BY_HASH);
  private final Map<String, SpecState> byAction = new TreeMap<>();

  synchronized void add(SpecState state) {
    if (least.add(state) && least.size() > SIZE) {
      least.removeLast();
    }
  }

  /// Notes that an action has a step from a state.
  synchronized void addSource(String action, SpecState state) {
    byAction.merge(action, state, BinaryOperator.minBy(BY_HASH));
  }

  /// Returns [#SIZE] states, or all if there are fewer, and a state with a step of each action.
  synchronized List<SpecState> states() {
    return Stream.concat(least.stream(), byAction.values().stream()).distinct().toList();
  }
}
