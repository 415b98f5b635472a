package tern.binding.referee;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.spec.NumberedSpec;
import tern.binding.spec.SpecMachine;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.eval.Code;
import tern.tla.eval.Evaluator;
import tern.tla.eval.Numbering;
import tern.tla.eval.TranslatedSpec;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.Formula;
import tern.tla.formula.ResolvedSpec;
import tern.tla.tlc.NamedStep;
import tern.tla.trace.NamedCall;

/// The answers of the evaluator alone, as plain values. Those that it leaves to TLC are missing.
/// Not thread-safe.
final class EvaluatorAlone {
  private final SpecMachine machine;
  private final ResolvedSpec resolved;
  private final TranslatedSpec translated;
  private final Numbering numbering;
  private final Evaluator evaluator;
  private final List<String> constraints;
  private final Map<String, Code> formulas = new LinkedHashMap<>();
  private final List<String> properties;
  private final IdentityHashMap<Formula, Code> codes = new IdentityHashMap<>();
  private final Map<Integer, NamedCall> actions = new HashMap<>();
  private final Map<Value, Optional<Set<Transition>>> knownSteps = new HashMap<>();

  /// A step of an action.
  ///
  /// @param isCutOff whether the step or its state violates a constraint
  record Transition(NamedCall action, Value next, boolean isCutOff) {
    static Transition of(NamedStep step) {
      return new Transition(
          SpecMachine.call(step.action()), step.state(), !step.withinConstraints());
    }

    boolean isSameStep(Transition other) {
      return action.equals(other.action) && next.equals(other.next);
    }

    String text(Value from) {
      var changes = new SpecState(from).changesTo(new SpecState(next));
      return "(%s)%s"
          .formatted(
              changes.isEmpty() ? "no change" : String.join(", ", changes),
              isCutOff ? " beyond the constraints" : "");
    }
  }

  /// Prepares the invariants, the constraints, some of the properties, and further operators.
  EvaluatorAlone(
      SpecMachine machine, NumberedSpec numbered, List<String> properties, List<String> operators) {
    this.machine = machine;
    this.resolved = numbered.resolved();
    this.translated = numbered.translated();
    this.numbering = translated.numbering();
    this.evaluator = translated.evaluator();
    this.constraints = machine.spec().constraints();
    this.properties = properties;
    Stream.concat(numbered.predicates().stream(), operators.stream())
        .forEach(it -> formulas.put(it, numbered.operator(it)));
  }

  /// Whether no assumption is false.
  boolean acceptsAssumptions() {
    int[] any = numbering.numbers(machine.initial().variables());
    return resolved.assumptions().stream()
        .allMatch(it -> ifDefined(() -> evaluator.holds(code(it), any)).orElse(true));
  }

  /// Returns the value of each invariant, constraint and further operator.
  Map<String, Value> values(Value state) {
    int[] numbers = numbering.numbers(state);
    var values = new LinkedHashMap<String, Value>();
    formulas.forEach((name, code) ->
        ifDefined(() -> numbering.value(evaluator.value(code, numbers)))
            .ifPresent(it -> values.put(name, it)));
    return values;
  }

  /// Returns whether each `PROPERTY` allows a step, or without `from` an initial state.
  Map<String, Boolean> properties(@Nullable Value from, Value to) {
    var truths = new LinkedHashMap<String, Boolean>();
    resolved
        .properties()
        .forEach((name, safety) -> {
          if (properties.contains(name)) {
            int[] next = numbering.numbers(to);
            ifDefined(() ->
                    from == null
                        ? evaluator.holds(code(safety.initially()), next)
                        : evaluator.holds(code(safety.everyStep()), numbering.numbers(from), next))
                .ifPresent(it -> truths.put(name, it));
          }
        });
    return truths;
  }

  /// Whether a search computes the steps of a state.
  boolean isExpanded(Value state) {
    return machine.predicates().isWithinConstraints(new SpecState(state));
  }

  /// Returns all steps from a state.
  Optional<Set<Transition>> steps(Value state) {
    return knownSteps.computeIfAbsent(state, this::findSteps);
  }

  private Optional<Set<Transition>> findSteps(Value state) {
    int[] from = numbering.numbers(state);
    return ifDefined(() -> {
      var successors = evaluator.successors(from);
      var steps = new LinkedHashSet<Transition>();
      for (int i = 0; i < successors.count(); i++) {
        int[] to = new int[from.length];
        successors.copyState(i, to);
        var action =
            actions.computeIfAbsent(
                successors.event(i), it -> SpecMachine.call(numbering.action(it)));
        steps.add(new Transition(action, numbering.state(to), isCutOff(from, to)));
      }
      return steps;
    });
  }

  private boolean isCutOff(int[] from, int[] to) {
    return !constraints.stream().allMatch(it -> evaluator.holds(translated.formula(it), to))
        || !evaluator.holds(code(resolved.actionConstraint()), from, to);
  }

  private Code code(Formula formula) {
    return codes.computeIfAbsent(formula, translated::translate);
  }

  private static <T> Optional<T> ifDefined(Supplier<T> evaluation) {
    try {
      return Optional.of(evaluation.get());
    } catch (Undefined _) {
      return Optional.empty();
    }
  }
}
