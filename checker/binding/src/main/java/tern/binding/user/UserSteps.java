package tern.binding.user;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.harness.ActorEvent;
import tern.harness.SpecMapping;
import tern.harness.Unreliable;
import tern.harness.World;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.ValuePath;
import tern.tla.translate.ByName;

/// Translates the states and events of a user's protocol to the TLA+ values and action calls that
/// traces contain.
final class UserSteps {
  /// The only variable of a state that is translated by [#whole].
  static final String WHOLE = "state";

  static final ByName<Object, Object> NAMES = ByName.total();
  static final ByName<Object, Object> DIFF_NAMES = ByName.ofDiffs();

  private static final Pattern CALL = Pattern.compile("(\\w+)\\((.+)\\)", Pattern.DOTALL);

  private UserSteps() {}

  /// Translates an event to an action call. An event that is not a record is parsed from its
  /// `toString`, such as `Ask(1)`.
  static NamedCall call(Object event) {
    return call(event, NAMES);
  }

  static NamedCall call(Object event, ByName<Object, Object> names) {
    if (event instanceof NamedCall translated) {
      return translated;
    }
    if (event instanceof Unreliable.OfProtocol<?>(var wrapped, _)) {
      return call(wrapped, names);
    }
    if (event instanceof ActorEvent step) {
      return new NamedCall(step.action(), names.fields((Record) step));
    }
    if (event instanceof Record call) {
      return new NamedCall(call.getClass().getSimpleName(), names.fields(call));
    }
    var call = CALL.matcher(event.toString());
    if (!call.matches()) {
      return new NamedCall(event.toString());
    }
    var parameters = new LinkedHashMap<String, Value>();
    for (var parameter : call.group(2).split(",", -1)) {
      parameters.put(NamedCall.positionalName(parameters.size()), Value.of(parameter.strip()));
    }
    return new NamedCall(call.group(1), parameters);
  }

  /// Translates a state of a user's class to a TLA+ value. A Java record or a [World] becomes a
  /// TLA+ record, and any other Java object becomes the string that its `toString` returns.
  static Value state(Object state) {
    return switch (state) {
      case Value translated -> translated;
      case SpecState(var variables) -> variables;
      case Record _, World<?> _ -> NAMES.state(state);
      default -> Value.of(state.toString());
    };
  }

  /// Translates a state for a diff, in which the state itself may be one of several records.
  static Value stateInDiff(Object state) {
    return state instanceof Record || state instanceof World
        ? DIFF_NAMES.value(state)
        : state(state);
  }

  /// Translates a state of any type to a TLA+ record with the single variable [#WHOLE].
  static Value whole(Object state) {
    return Value.record(Map.of(WHOLE, NAMES.value(state)));
  }

  /// Whether a trace comes from the TLA+ spec. Only the traces that Tern writes name their model.
  static boolean isOfSpec(Trace trace) {
    return trace.head().model() == null;
  }

  /// Returns the function from a state to the spec's variables.
  @SuppressWarnings("unchecked") // a protocol maps its own state type
  static Function<Object, Object> specVariables(UserBinding binding) {
    return binding.system() instanceof SpecMapping<?, ?> mapping
        ? ((SpecMapping<Object, ?>) mapping)::specVariables
        : state -> state;
  }

  static ValuePath.Move move(Step<Object, Object> step) {
    return new ValuePath.Move(call(step.event()), state(step.next()));
  }
}
