package tern.ceph.fuzz;

import java.util.List;
import tern.ceph.findings.Finding;
import tern.engine.shrink.Causes;
import tern.engine.system.Subject;
import tern.tla.trace.ValuePath;

/// A model of Ceph, prepared for the fuzzer.
public sealed interface Target permits ClusterTarget, FaultyTarget {
  Subject subject();

  /// Returns a classifier that attributes each violation to a cause, such as a missing repair. If
  /// several repairs fit, it prefers those documented in `findings`.
  Causes causes(List<Finding> findings);

  /// Returns the maximum number of states that a search for a shorter trace may visit.
  int searchLimit();

  /// Replays `schedule`, a list of step names, and returns the resulting states and actions.
  ValuePath behaviour(List<String> schedule);
}
