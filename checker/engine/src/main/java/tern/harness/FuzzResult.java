package tern.harness;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The result of a [Fuzz] run.
///
/// @param seed the random seed, which reproduces the run
/// @param events the number of steps taken
/// @param violations a shrunk schedule for each violated invariant and each failure, by name
/// @param unreached the `sometimes` properties that no walk satisfied; they may still be reachable
/// @param unchecked the `eventually` properties, which only [Check] can decide
public record FuzzResult<S, E>(
    long seed,
    long events,
    SortedMap<String, Schedule<S, E>> violations,
    List<String> unreached,
    List<String> unchecked) {
  public FuzzResult {
    violations = Collections.unmodifiableSortedMap(new TreeMap<>(violations));
    unreached = List.copyOf(unreached);
    unchecked = List.copyOf(unchecked);
  }

  /// Whether the run found no violation.
  public boolean holds() {
    return violations.isEmpty();
  }

  /// Returns this result if the run found no violation. Intended for tests.
  ///
  /// @throws AssertionError with a diagram of each violation and the random seed
  public FuzzResult<S, E> requireHolds() {
    if (!holds()) {
      throw new AssertionError("\n" + this);
    }
    return this;
  }

  @Override
  public String toString() {
    return violations.values().stream().map(it -> it + "\n").collect(Collectors.joining())
        + "%,d events, random seed %d: %s"
            .formatted(events, seed, holds() ? "nothing found" : violations.size() + " violated")
        + (unreached.isEmpty() ? "" : "; not reached: " + String.join(", ", unreached))
        + (unchecked.isEmpty() ? "" : "; liveness is not checked: " + String.join(", ", unchecked));
  }
}
