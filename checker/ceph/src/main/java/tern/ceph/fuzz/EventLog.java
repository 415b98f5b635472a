package tern.ceph.fuzz;

import java.util.HashMap;
import java.util.List;
import tern.ceph.trace.describe.Actions;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.tla.trace.NamedCall;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// Writes events as an NDJSON trace without states.
public final class EventLog {
  private EventLog() {}

  public static String text(TraceHeader head, List<Event> events) {
    return NdjsonTrace.write(head, stateless(events), /* withStates= */ false);
  }

  /// Wraps `events` in a behaviour, so that they can be written as a trace without states. The
  /// behaviour's states are placeholders, and must not be used.
  public static ValuePath stateless(List<Event> events) {
    var calls = new HashMap<Event, NamedCall>();
    var unwritten = Value.set();
    var moves =
        events.stream()
            .map(
                event -> new ValuePath.Move(calls.computeIfAbsent(event, Actions::call), unwritten))
            .toList();
    return new ValuePath(unwritten, moves);
  }
}
