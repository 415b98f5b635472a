package tern.checker.fuzz;

import java.util.List;
import tern.checker.engine.Subject;
import tern.checker.engine.fuzz.Causes;
import tern.checker.findings.Finding;
import tern.tla.trace.Behaviour;

/// A model of the kernel, ready to be fuzzed.
public sealed interface Target permits ClusterTarget, FaultyTarget {
  Subject subject();

  /// Tells its violations apart; a repair that a finding names is preferred.
  Causes causes(List<Finding> findings);

  /// How many states a search for a shorter trace may visit.
  int searchLimit();

  /// The states and actions of a schedule.
  Behaviour behaviour(List<String> schedule);
}
