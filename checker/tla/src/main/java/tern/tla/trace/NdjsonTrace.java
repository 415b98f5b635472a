package tern.tla.trace;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ValueJson;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes Tern's own trace format: a header line, then one line for each step.
///
/// ```text
/// {"tern": 1, "model": "one", "protocol": "seed", "set": {"MaxPins": "1"}}
/// {"action": "ExportDir", "params": {"r": 0, "d": "/a", "p": 1}}
/// ```
///
/// Steps may also have a `state`, encoded as in ITF; the first step then holds the initial state.
/// With `"repeated": 2` in the header, the last two steps repeat forever; with 0, the trace
/// stutters forever in its last state.
///
/// The header's `steps` is the number of steps, by which a reader notices a file that is cut short.
///
/// Line breaks are not significant, and the objects may be the elements of an array. [NdjsonReader]
/// reads the format.
public final class NdjsonTrace {
  static final String REPEATED = "repeated";
  static final String STEPS = "steps";

  private NdjsonTrace() {}

  /// Returns a behaviour as NDJSON text. The states are included if `withStates` is true.
  public static String write(TraceHeader head, ValuePath behaviour, boolean withStates) {
    StringBuilder text = new StringBuilder();
    ObjectNode first = HeadJson.write(head).put(STEPS, behaviour.moves().size());
    behaviour.repeated().ifPresent(steps -> first.put(REPEATED, steps));
    text.append(first).append('\n');
    if (withStates) {
      ObjectNode initial = JsonNodeFactory.instance.objectNode().put("action", NamedCall.INIT);
      text.append(initial.set("state", ValueJson.toJson(behaviour.initial())));
      text.append('\n');
    }
    for (ValuePath.Move move : behaviour.moves()) {
      ObjectNode line = step(move.call());
      if (withStates) {
        line.set("state", ValueJson.toJson(move.next()));
      }
      text.append(line).append('\n');
    }
    return text.toString();
  }

  /// Returns the steps of a behaviour as JSON objects, without their states.
  public static List<ObjectNode> steps(ValuePath behaviour) {
    return behaviour.moves().stream().map(move -> step(move.call())).toList();
  }

  /// Returns a step's action and parameters as JSON.
  public static ObjectNode step(@Nullable NamedCall call) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    if (call != null) {
      ObjectNode params = line.put("action", call.action()).putObject("params");
      call.parameters().forEach((name, value) -> params.set(name, ValueJson.toJson(value)));
    }
    return line;
  }
}
