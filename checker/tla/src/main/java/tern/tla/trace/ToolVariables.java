package tern.tla.trace;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import tern.checker.value.Fn;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// Interprets and removes the variables that Quint and Apalache add to the states of a spec.
final class ToolVariables {
  private static final String IN_LOOP = "__InLoop";

  private ToolVariables() {}

  /// Takes a step's action and its named parameters from the variables of Quint's `--mbt`. A
  /// parameter is an option, which is `None` unless the step has picked a value for it.
  static RecordedStep withAction(RecordedStep step) {
    var variables = Fields.mappings(Objects.requireNonNull(step.state()));
    boolean older = variables.containsKey(Value.of("nondet_picks"));
    var picks = variables.remove(Value.of(older ? "nondet_picks" : "mbt::nondetPicks"));
    if (!(variables.remove(Value.of(older ? "action_taken" : "mbt::actionTaken"))
        instanceof Str action)) {
      return step;
    }
    var parameters = new TreeMap<String, Value>();
    for (var name : picks instanceof Fn it && it.isRecord() ? it.keys() : List.<Value>of()) {
      var pick = Fields.at(Objects.requireNonNull(picks), name);
      if (pick instanceof Fn it && it.get(Value.of("tag")).equals(Optional.of(Value.of("Some")))) {
        Fields.get(pick, "value").ifPresent(value -> parameters.put(Fields.text(name), value));
      }
    }
    var call = action.text().isEmpty() ? null : new NamedCall(action.text(), parameters);
    return new RecordedStep(step.line(), call, Value.function(variables));
  }

  /// Closes the loop of Apalache's counterexample to a temporal property. The names of its
  /// auxiliary variables begin with `__`, and the loop begins just before `__InLoop` becomes true.
  static Trace withLoop(Trace trace) {
    var states = trace.steps().stream().map(it -> Objects.requireNonNull(it.state())).toList();
    int first =
        states.stream()
            .map(it -> Fields.get(it, IN_LOOP))
            .toList()
            .indexOf(Optional.of(Value.of(true)));
    if (first < 1) {
      return trace;
    }
    var steps = trace.steps().stream().map(ToolVariables::withoutAuxiliaries).toList();
    var open = new Trace(trace.file(), trace.line(), trace.head(), steps);
    return LoopClosing.close(open, first - 1, steps.getLast().line(), null);
  }

  private static RecordedStep withoutAuxiliaries(RecordedStep step) {
    var variables = Fields.mappings(Objects.requireNonNull(step.state()));
    variables.keySet().removeIf(it -> Fields.text(it).startsWith("__"));
    return new RecordedStep(step.line(), step.call(), Value.function(variables));
  }
}
