package tern.checker.tools.rules;

import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;

/// A step together with the state of the whole cluster before it. It is used to test whether a step
/// exercises a protocol rule that involves the state of more than one rank.
public record ClusterStep(Cluster before, Event event) {
  Mds rank(Rank r) {
    return before.mds().get(r).get();
  }

  /// Whether a rank is still running although the monitor has marked it as failed.
  boolean runsOn(Rank r) {
    return before.monitor().map().stateOf(r) == State.FAILED && !rank(r).halted();
  }
}
