package tern.ceph.codec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.support.ReadOnly;

/// Converts kernel events to and from actions of the spec. The name of the event's class is the
/// action's name, and its components are the action's parameters, in order.
public final class EventCodec {
  private final SortedMap<String, RecordCodec> byName = new TreeMap<>();
  private final Map<Class<?>, RecordCodec> byClass = new HashMap<>();

  public EventCodec() {
    this(KernelTypes.codecs());
  }

  /// Returns a codec that rejects an action that names a rank, client or dirfrag outside `names`.
  public static EventCodec among(ModelIdentifiers names) {
    return new EventCodec(KernelTypes.eventsAmong(names));
  }

  private EventCodec(Codecs codecs) {
    for (var type : KernelReflection.alternatives(Event.class)) {
      var codec = codecs.record(type, RecordCodec.Tag.NONE);
      byClass.put(type, codec);
      byName.put(type.getSimpleName(), codec);
    }
  }

  /// Returns the name of each event, with its number of parameters.
  public SortedMap<String, Integer> names() {
    var names = new TreeMap<String, Integer>();
    byName.forEach((name, codec) -> names.put(name, codec.size()));
    return ReadOnly.sorted(names);
  }

  /// Returns the names of an event's parameters, or an empty list if there is no such event.
  public List<String> parameters(String name) {
    var codec = byName.get(name);
    return codec == null ? List.of() : codec.names();
  }

  /// Checks that `value` is valid for the named parameter of an event. Unknown events and
  /// parameters are ignored.
  ///
  /// @throws CodecException if the value is invalid
  public void check(String event, String parameter, Value value) {
    var codec = byName.get(event);
    if (codec != null) {
      codec.check(parameter, value);
    }
  }

  /// Returns the name of the spec's action that corresponds to `event`.
  public static String name(Event event) {
    return event.getClass().getSimpleName();
  }

  public ActionCall encode(Event event) {
    var codec = byClass.get(event.getClass());
    if (codec == null) {
      throw new IllegalStateException("not an event of the kernel: " + event);
    }
    return new ActionCall(name(event), codec.encodeComponents(event));
  }

  /// Decodes an action of the spec.
  ///
  /// @throws CodecException if the kernel has no such event, or a parameter is invalid
  public Event decode(ActionCall call) {
    var codec = byName.get(call.name());
    if (codec == null) {
      throw new CodecException("no such event: " + call.name());
    }
    return (Event) codec.decodeComponents(call.parameters());
  }
}
