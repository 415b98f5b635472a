package tern.page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Model;
import tern.words.codec.CodecException;
import tern.words.codec.EventCodec;
import tern.words.codec.Names;

/// Every event at a rank that names somebody and something of the model, whether it can happen or
/// not.
final class CandidateEvents {
  private static final EventCodec EVENTS = new EventCodec();

  private final Names names;

  CandidateEvents(Model model) {
    names = Names.of(model.shape());
  }

  /// All of a rank.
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

  /// Not every combination is an event: nobody sends to itself.
  private static void decode(ActionCall call, List<Event> events) {
    try {
      events.add(EVENTS.decode(call));
    } catch (CodecException _) {
      return;
    }
  }
}
