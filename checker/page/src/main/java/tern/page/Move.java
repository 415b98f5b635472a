package tern.page;

import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.Call;
import tern.words.codec.EventCodec;
import tern.words.story.Actions;

/// A step that can be taken, or was.
///
/// @param from the state that the event happens in: what the network does comes first
/// @param next what it leads to
record Move(Event event, Mishap mishap, Cluster from, Cluster next) {
  private static final EventCodec EVENTS = new EventCodec();

  /// The action of the spec.
  Call call() {
    return call(event);
  }

  static Call call(Event event) {
    var call = EVENTS.encode(event);
    return Actions.call(call.name(), call.parameters());
  }

  /// `HandleExportCancel(r1, r0)`, and what the network does.
  String title() {
    return call() + mishap.suffix();
  }
}
