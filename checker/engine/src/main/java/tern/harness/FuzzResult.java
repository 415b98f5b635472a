package tern.harness;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What a [Fuzz] has found.
///
/// @param events how many steps were taken
/// @param violations a reduced schedule for each violated invariant and each failure, by its name
/// @param unreached the `sometimes` properties that no walk made true, which proves nothing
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

  /// Whether no violation was found.
  public boolean holds() {
    return violations.isEmpty();
  }

  /// For tests: throws an [AssertionError] with each violation as a diagram, and with the seed.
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
