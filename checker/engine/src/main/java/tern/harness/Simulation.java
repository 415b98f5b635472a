package tern.harness;

import java.util.List;

/// A system that changes in place, such as real servers on a simulated network. [Fuzz] starts a new
/// one for each walk; the same steps from the start must do the same.
public interface Simulation {
  /// The names of the steps that can happen now, such as `Deliver(a, b)`: distinct, and in the same
  /// order in every run.
  List<String> enabled();

  /// Takes one of them. An exception or a failed assertion is a violation.
  void take(String step);

  /// The state in a few words, with phases and without counters. Walks return to states whose
  /// outline was novel.
  default String outline() {
    return "";
  }
}
