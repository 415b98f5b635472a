package tern.engine.diff;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The size of one of two compared graphs, and of the part that the other graph lacks.
///
/// @param states the number of states
/// @param steps the number of steps
/// @param statesAlone the number of states that the other graph lacks
/// @param stepsAlone the number of steps that the other graph lacks, by action
public record Side(long states, long steps, long statesAlone, SortedMap<String, Long> stepsAlone) {
  public Side {
    stepsAlone = Collections.unmodifiableSortedMap(new TreeMap<>(stepsAlone));
  }

  /// Returns the total number of steps that the other graph lacks.
  public long allStepsAlone() {
    return stepsAlone.values().stream().mapToLong(Long::longValue).sum();
  }
}
