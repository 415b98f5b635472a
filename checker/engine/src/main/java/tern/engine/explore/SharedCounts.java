package tern.engine.explore;

import java.io.Serializable;
import java.util.Map;
import java.util.TreeMap;

/// The results of checking some states of a [DistributedSystem].
///
/// @param outside the number of states that are outside the bound
/// @param actions the number of steps from the states, by the name of their action
/// @param truths the number of states in which each question is true, by its name
/// @param witnesses one state for each violation and for each goal that was reached
public record SharedCounts(
    long states,
    long outside,
    Map<String, Long> actions,
    Map<String, Long> truths,
    Map<String, Witness> witnesses)
    implements Serializable {
  /// The results for no states.
  public static final SharedCounts NONE =
      new SharedCounts(/* states= */ 0, /* outside= */ 0, Map.of(), Map.of(), Map.of());

  /// A state with a violation, or one that satisfies a reachability goal.
  ///
  /// @param depth the state's breadth-first level, which is 1 for an initial state
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  public record Witness(int depth, int[] state, boolean isGoal) implements Serializable {}

  /// Returns the number of steps from the states.
  public long transitions() {
    return actions.values().stream().mapToLong(Long::longValue).sum();
  }

  /// Adds the results for other states, which are no closer to the initial states than these.
  public SharedCounts plus(SharedCounts later) {
    var earliest = new TreeMap<>(later.witnesses);
    earliest.putAll(witnesses);
    return new SharedCounts(
        states + later.states,
        outside + later.outside,
        sum(actions, later.actions),
        sum(truths, later.truths),
        earliest);
  }

  private static Map<String, Long> sum(Map<String, Long> first, Map<String, Long> second) {
    var sum = new TreeMap<>(first);
    second.forEach((name, count) -> sum.merge(name, count, Long::sum));
    return sum;
  }
}
