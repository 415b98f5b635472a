package tern.lab.servers;

import tern.ceph.trace.describe.Actions;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.runtime.Names;
import tern.runtime.wire.Wire;

/// Helper methods for the events of a run. They give an event's name in a trace, the process that
/// executes the event, and the expected digest of that process's state.
final class RunEvents {

  private RunEvents() {}

  static String title(Event event) {
    return Actions.call(event).toString();
  }

  /// Returns the name of the process that takes an event.
  static String processOf(Event event) {
    return switch (event) {
      case Event.AtRank at -> Names.of(at.r());
      case Event.AtClient at -> at.c().name();
      case Event.AtMonitor _ -> Names.MONITOR;
    };
  }

  /// Returns a digest of the state in `cluster` of the rank, client or monitor that executes
  /// `event`.
  static int digest(Event event, Cluster cluster) {
    return Wire.digest(
        switch (event) {
          case Event.AtRank at -> cluster.mds().get(at.r()).get();
          case Event.AtClient at -> cluster.clients().get(at.c()).get();
          case Event.AtMonitor _ -> cluster.monitor().map();
        });
  }
}
