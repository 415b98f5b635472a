package tern.checker.ceph.play;

import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.describe.Actions;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.NamedCall;

/// A step of a run: either one that has been taken, or one that the user can choose next.
///
/// @param from the state to which the event is applied. If the step reorders or duplicates a
///   message, this state already includes that change to the channel.
/// @param next the resulting state
public record PlayStep(Event event, BrokenAssumption ruleBreach, Cluster from, Cluster next) {
  private static final EventCodec EVENTS = new EventCodec();

  /// Returns the spec's action for this step's event.
  public NamedCall call() {
    return call(event);
  }

  public static NamedCall call(Event event) {
    var call = EVENTS.encode(event);
    return Actions.call(call.name(), call.parameters());
  }

  /// Returns the step's title, such as `HandleExportCancel(r1, r0)`, with a suffix if the step
  /// breaks a rule.
  public String title() {
    return call() + ruleBreach.suffix();
  }
}
