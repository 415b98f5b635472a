package tern.harness;

import java.util.List;

/// A mutable system to fuzz, such as real server code on a simulated network. [Fuzz] creates a new
/// instance for each walk. It must be deterministic: the same steps from the start must have the
/// same result.
public interface Simulation {
  /// Returns the names of the enabled steps, such as `Deliver(a, b)`. The names must be distinct,
  /// and in the same order in every run.
  List<String> enabled();

  /// Executes one of the enabled steps. A runtime exception or a failed assertion counts as a
  /// violation.
  void take(String step);

  /// Returns a short summary of the current state, for measuring coverage. It should name the
  /// protocol's phases and omit counters. When the fuzzer sees a summary for the first time, it
  /// later explores further from that state.
  default String outline() {
    return "";
  }
}
