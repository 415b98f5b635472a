package tern.page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.ceph.codec.CodecException;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.ModelIdentifiers;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Model;

/// Lists the events that could occur at a rank, whether they are enabled or not. It combines each
/// action with all of the model's ranks, dirfrags and clients as parameters.
final class CandidateEvents {
  private static final EventCodec EVENTS = new EventCodec();

  private final ModelIdentifiers names;

  CandidateEvents(Model model) {
    names = ModelIdentifiers.of(model.shape());
  }

  /// Returns all candidate events at a rank.
  List<Event> at(int rank) {
    var events = new ArrayList<Event>();
    for (var name : EVENTS.names().keySet()) {
      var parameters = EVENTS.parameters(name);
      if (!parameters.isEmpty() && parameters.getFirst().equals("r")) {
        addAll(name, List.of(Value.of(rank)), events);
      }
    }
    return events;
  }

  /// Adds to `events` the events of an action whose first parameters have the values `chosen`.
  private void addAll(String action, List<Value> chosen, List<Event> events) {
    var parameters = EVENTS.parameters(action);
    if (chosen.size() < parameters.size()) {
      for (var value : domain(parameters.get(chosen.size()))) {
        addAll(action, Stream.concat(chosen.stream(), Stream.of(value)).toList(), events);
      }
      return;
    }
    try {
      events.add(EVENTS.decode(new ActionCall(action, chosen)));
    } catch (CodecException _) {
      // The parameters are invalid, for example if a rank would send a message to itself.
    }
  }

  private List<Value> domain(String parameter) {
    return switch (parameter) {
      case "p" -> IntStream.range(0, names.ranks()).mapToObj(Value::of).toList();
      case "d", "x" -> names.dirs().stream().map(Value::of).toList();
      case "c" -> names.clients().stream().map(Value::of).toList();
      default -> List.of(Value.of(1));
    };
  }
}
