package tern.harness;

import java.util.List;

/// A mutable system to fuzz, such as real server code on a simulated network. [Fuzz] creates a new
/// instance for each walk. It must be deterministic: the same steps from the start must have the
/// same result. If the class implements [AutoCloseable], each instance is closed when its walk
/// ends. A [Simulator] is an alternative that brings its own network, timers and faults.
///
/// An exception or error from any of these methods, from the factory or from `close` is a
/// violation.
public interface Simulation {
  /// Returns the names of the enabled steps, such as `Deliver(a, b)`. The names must be distinct.
  /// Their order does not matter.
  List<String> enabled();

  /// Executes one of the enabled steps.
  void take(String step);

  /// Returns a short summary of the current state, for measuring coverage. It should name the
  /// protocol's phases and omit counters. When the fuzzer sees a summary for the first time, it
  /// later explores further from that state.
  default String outline() {
    return "";
  }
}
