package tern.checker.binding.userclass;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.ByName;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Step;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.harness.ActorEvent;
import tern.harness.SpecMapping;
import tern.harness.Unreliable;
import tern.harness.Walk;
import tern.harness.World;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.ValuePath;

/// Translates the states and events of a user's class to the TLA+ values and action calls that
/// traces contain.
final class ClassSteps {
  /// The only variable of a state that is translated by [#whole].
  static final String WHOLE = "state";

  static final ByName<Object, Object> NAMES = ByName.total();
  static final ByName<Object, Object> DIFF_NAMES = ByName.ofDiffs();

  private static final Pattern CALL = Pattern.compile("(\\w+)\\((.+)\\)", Pattern.DOTALL);

  private ClassSteps() {}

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
      parameters.put("_" + (parameters.size() + 1), Value.of(parameter.strip()));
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

  /// Returns the translation of states that a trace with the initial state `begin` uses: [#whole]
  /// or [#state].
  static Function<Object, Value> translation(ClassBinding protocol, @Nullable Value begin) {
    boolean whole =
        begin == null
            || (SpecNameCheck.variables(begin).equals(Set.of(WHOLE))
                && Walk.all(protocol.system()).stream()
                    .noneMatch(walk -> state(walk.state()).equals(begin)));
    return whole ? ClassSteps::whole : ClassSteps::state;
  }

  /// Returns the translation of a state, given the number of a trace's step. A trace without Tern's
  /// header comes from the spec, so it has the spec's variables, tuples and tags.
  static BiFunction<Object, Integer, Value> translation(ClassBinding protocol, Trace trace) {
    var steps = trace.steps();
    var begin = steps.getFirst().state();
    boolean hasVariables =
        protocol.initial() instanceof Record || protocol.system() instanceof SpecMapping;
    if (begin == null || !isOfSpec(trace) || !hasVariables || protocol.machine().isPresent()) {
      var own = translation(protocol, begin);
      return (state, _) -> own.apply(state);
    }
    var variables = variables(protocol);
    var names = ByName.inferring();
    return (state, step) -> {
      var sample = steps.get(Math.min(step, steps.size() - 1)).state();
      return names.apply(variables.apply(state), Objects.requireNonNullElse(sample, begin));
    };
  }

  static boolean isOfSpec(Trace trace) {
    return trace.head().model() == null;
  }

  /// Returns the function from a state to the spec's variables.
  @SuppressWarnings("unchecked") // a protocol maps its own state type
  static Function<Object, Object> variables(ClassBinding protocol) {
    return protocol.system() instanceof SpecMapping<?, ?> mapping
        ? ((SpecMapping<Object, ?>) mapping)::specVariables
        : state -> state;
  }

  static ValuePath.Move move(Step<Object, Object> step) {
    return new ValuePath.Move(call(step.event()), state(step.next()));
  }

  /// Returns the names of the actions that can be found without exploring any further states. These
  /// are the actions of the events enabled in the initial state. If such an event belongs to an
  /// enum or a sealed interface, all other members of that type count too.
  static Set<String> actions(ClassBinding protocol) {
    var names = new LinkedHashSet<>(protocol.machine().map(SpecMachine::actions).orElse(Set.of()));
    for (var step : new Walk<>(protocol.system()).steps()) {
      names.add(call(step.event()).action());
      names.addAll(alternatives(step.event().getClass()));
    }
    return names;
  }

  /// Returns the names from [#actions(ClassBinding)], plus every action that occurs in `graph`.
  static Set<String> actions(ClassBinding protocol, StateGraph<Object, Object> graph) {
    var names = new TreeSet<>(graph.actionCounts().keySet());
    names.addAll(actions(protocol));
    return names;
  }

  private static List<String> alternatives(Class<?> type) {
    var names = new ArrayList<String>();
    if (type.getEnumConstants() != null) {
      for (var constant : type.getEnumConstants()) {
        names.add(constant.toString());
      }
    }
    for (var parent : type.getInterfaces()) {
      if (parent.isSealed() && parent != ActorEvent.class) {
        leaves(parent).forEach(it -> names.add(it.getSimpleName()));
      }
    }
    return names;
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ClassSteps::leaves)
        : Stream.of(type);
  }
}
