package tern.tla.trace;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// Interprets and removes the variables that Quint and Apalache add to the states of a spec.
final class ToolVariables {
  private static final String IN_LOOP = "__InLoop";
  private static final String MODEL_VALUE = "ModelValue_";

  private ToolVariables() {}

  /// Takes a step's action and its named parameters from the variables of Quint's `--mbt`.
  static RecordedStep withAction(RecordedStep step) {
    var variables = Fields.mappings(Objects.requireNonNull(step.state()));
    boolean olderNames = variables.containsKey(Value.of("nondet_picks"));
    var picks = variables.remove(Value.of(olderNames ? "nondet_picks" : "mbt::nondetPicks"));
    var taken = variables.remove(Value.of(olderNames ? "action_taken" : "mbt::actionTaken"));
    if (!(taken instanceof Str action)) {
      return step;
    }
    var call = action.text().isEmpty() ? null : new NamedCall(action.text(), parameters(picks));
    Set<String> declared = picks instanceof Fn record ? Fields.names(record) : Set.of();
    return new RecordedStep(step.line(), call, Value.function(variables), declared);
  }

  /// Returns the values that a step has picked. Each field of `picks` is such a value, or an
  /// option, which is `None` unless the step has picked one.
  private static Map<String, Value> parameters(@Nullable Value picks) {
    var parameters = new TreeMap<String, Value>();
    if (picks instanceof Fn record && record.isRecord()) {
      for (var name : record.keys()) {
        var pick = Fields.at(record, name);
        var tag = pick instanceof Fn option ? Fields.get(option, "tag") : Optional.<Value>empty();
        if (tag.equals(Optional.of(Value.of("Some")))) {
          Fields.get(pick, "value").ifPresent(value -> parameters.put(Fields.text(name), value));
        } else if (!tag.equals(Optional.of(Value.of("None")))) {
          parameters.put(Fields.text(name), pick);
        }
      }
    }
    return parameters;
  }

  /// Gives each model value in a state its own name, which Apalache writes after a prefix.
  static RecordedStep withModelValues(RecordedStep step) {
    return new RecordedStep(
        step.line(), step.call(), withoutPrefixes(Objects.requireNonNull(step.state())));
  }

  private static Value withoutPrefixes(Value value) {
    return switch (value) {
      case Str it when it.text().startsWith(MODEL_VALUE) ->
          Value.of(it.text().substring(MODEL_VALUE.length()));
      case SetOf it ->
          SetOf.of(it.elements().stream().map(ToolVariables::withoutPrefixes).toList());
      default -> {
        if (!Fields.isFunction(value)) {
          yield value;
        }
        var mappings = new TreeMap<Value, Value>();
        Fields.mappings(value)
            .forEach((key, part) -> mappings.put(withoutPrefixes(key), withoutPrefixes(part)));
        yield Value.function(mappings);
      }
    };
  }

  /// Closes the loop of Apalache's counterexample to a temporal property. The names of its
  /// auxiliary variables begin with `__`, and the loop begins just before `__InLoop` becomes true.
  static Trace withLoop(Trace trace) {
    var states = trace.steps().stream().map(it -> Objects.requireNonNull(it.state())).toList();
    int firstInLoop =
        states.stream()
            .map(it -> Fields.get(it, IN_LOOP))
            .toList()
            .indexOf(Optional.of(Value.of(true)));
    if (firstInLoop < 1) {
      return trace;
    }
    var steps = trace.steps().stream().map(ToolVariables::withoutAuxiliaries).toList();
    var open = new Trace(trace.file(), trace.line(), trace.head(), steps);
    return LoopClosing.close(open, firstInLoop - 1, steps.getLast().line(), null);
  }

  private static RecordedStep withoutAuxiliaries(RecordedStep step) {
    var variables = Fields.mappings(Objects.requireNonNull(step.state()));
    variables.keySet().removeIf(it -> Fields.text(it).startsWith("__"));
    return new RecordedStep(step.line(), step.call(), Value.function(variables));
  }
}
