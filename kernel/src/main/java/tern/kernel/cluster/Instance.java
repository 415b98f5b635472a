package tern.kernel.cluster;

import tern.kernel.Mds;
import tern.kernel.MdsMap;

/// The status of a rank's daemon, as far as the monitor's actions depend on it.
public enum Instance {
  /// The daemon is running.
  RUNS,
  /// The daemon has received an MDS map that marks it as stopped. TLA+: `State(mds[r]) =
  /// "stopped"`.
  STOPPED,
  /// The daemon has crashed. TLA+: `mds[r].halted`.
  HALTED,
  /// The monitor's map names an incarnation that has not started yet. TLA+: `mds[r].incarnation <
  /// monitor.map.incarnation[r]`.
  UNBOOTED;

  /// Returns the status of a rank's daemon, given the monitor's current map.
  public static Instance of(Mds m, MdsMap map) {
    return m.incarnation() < map.incarnationOf(m.rank()) ? UNBOOTED : of(m);
  }

  /// Returns the status of the latest daemon that has started for a rank.
  public static Instance of(Mds m) {
    if (m.halted()) {
      return HALTED;
    }
    return m.state() == MdsMap.State.STOPPED ? STOPPED : RUNS;
  }
}
