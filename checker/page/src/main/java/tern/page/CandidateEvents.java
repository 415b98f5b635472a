package tern.page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tern.checker.ceph.codec.CodecException;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.codec.ModelIdentifiers;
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
        var first = List.of(List.<Value>of(Value.of(rank)));
        for (var values : combinations(first, parameters.subList(1, parameters.size()))) {
          decode(new ActionCall(name, values), events);
        }
      }
    }
    return events;
  }

  private List<List<Value>> combinations(List<List<Value>> known, List<String> parameters) {
    var rows = known;
    for (var parameter : parameters) {
      var longer = new ArrayList<List<Value>>();
      for (var row : rows) {
        for (var value : domain(parameter)) {
          var next = new ArrayList<>(row);
          next.add(value);
          longer.add(next);
        }
      }
      rows = longer;
    }
    return rows;
  }

  private List<Value> domain(String parameter) {
    return switch (parameter) {
      case "p" -> IntStream.range(0, names.ranks()).mapToObj(Value::of).toList();
      case "d", "x" -> names.dirs().stream().map(Value::of).toList();
      case "c" -> names.clients().stream().map(Value::of).toList();
      default -> List.of(Value.of(1));
    };
  }

  /// Converts the action `call` to an event and adds it to `events`. Adds nothing if the action's
  /// parameters are invalid, for example if a rank would send a message to itself.
  private static void decode(ActionCall call, List<Event> events) {
    try {
      events.add(EVENTS.decode(call));
    } catch (CodecException _) {
      return;
    }
  }
}
