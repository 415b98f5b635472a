package tern.ceph.play;

import tern.ceph.trace.describe.Actions;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.NamedCall;

/// A step of a run: either one that has been taken, or one that the user can choose next.
///
/// @param from the state to which the event is applied. If the step reorders or duplicates a
///   message, this state already includes that change to the channel.
/// @param next the resulting state
public record PlayStep(Event event, BrokenAssumption brokenAssumption, Cluster from, Cluster next) {

  /// Returns the spec's action for this step's event.
  public NamedCall call() {
    return Actions.call(event);
  }

  /// Returns the step's title, such as `HandleExportCancel(r1, r0)`, with a suffix if the step
  /// breaks a rule.
  public String title() {
    return call() + brokenAssumption.suffix();
  }
}
