package tern.tla.referee;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.tla.eval.Code;
import tern.tla.eval.Evaluator;
import tern.tla.eval.Numbering;
import tern.tla.eval.TranslatedSpec;
import tern.tla.eval.code.Conditions;
import tern.tla.eval.code.Routes;
import tern.tla.eval.code.Successors;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.Formula;
import tern.tla.formula.ResolvedSpec;
import tern.tla.load.SpecEvaluator;

/// The answers of the evaluator alone, as plain values. Those that it leaves to TLC are missing.
/// Not thread-safe.
public final class EvaluatorAlone {
  private static final int MAX_VALUES = 1 << 21;

  private final SpecEvaluator spec;
  private final ResolvedSpec resolved;
  private final TranslatedSpec translated;
  private final Numbering numbering;
  private final Evaluator evaluator;
  private final List<Code> constraints;
  private final Map<String, Code> formulas;
  private final Conditions allFormulas;
  private final List<String> properties;
  private final Conditions allProperties;
  private final IdentityHashMap<Formula, Code> codes = new IdentityHashMap<>();
  private final Map<Integer, ActionCall> actions = new HashMap<>();

  /// The numbers of the state whose steps were computed last, and of its successors.
  private final IdentityHashMap<Value, int[]> recent = new IdentityHashMap<>();

  /// Prepares the answers about a translated spec.
  ///
  /// @param formulas the code of the invariants, the constraints and any further operators
  /// @param properties each `PROPERTY` that is checked
  public EvaluatorAlone(
      SpecEvaluator spec,
      ResolvedSpec resolved,
      TranslatedSpec translated,
      Map<String, Code> formulas,
      List<String> properties) {
    this.spec = spec;
    this.resolved = resolved;
    this.translated = translated;
    this.numbering = translated.numbering();
    this.evaluator = translated.evaluator();
    this.constraints = spec.constraints().stream().map(translated::formula).toList();
    this.formulas = formulas;
    this.allFormulas = translated.together(formulas.values());
    this.properties = resolved.properties().keySet().stream().filter(properties::contains).toList();
    this.allProperties =
        translated.together(
            this.properties.stream().map(it -> code(safety(it).everyStep())).toList());
  }

  /// Translates a spec, with its invariants and some further operators.
  static EvaluatorAlone of(SpecEvaluator spec, ResolvedSpec resolved, Collection<String> names) {
    var translated = TranslatedSpec.of(resolved);
    var formulas = new LinkedHashMap<String, Code>();
    Stream.concat(names.stream(), spec.invariants().stream())
        .forEach(it -> formulas.put(it, translated.formula(it)));
    return new EvaluatorAlone(spec, resolved, translated, formulas, spec.safetyProperties());
  }

  /// Whether the evaluator keeps so many values that a new one should replace it.
  boolean isFull() {
    return numbering.pool().size() > MAX_VALUES;
  }

  private int[] numbers(Value state) {
    int[] known = recent.get(state);
    return known != null ? known : numbering.numbers(state, it -> spec.service().isModelValue(it));
  }

  /// Whether no assumption is false. The evaluator needs a state, which may be any.
  boolean acceptsAssumptions(Value state) {
    int[] any = numbers(state);
    return resolved.assumptions().stream()
        .allMatch(it -> ifDefined(() -> evaluator.holds(code(it), any)).orElse(true));
  }

  /// Returns the value of each invariant, constraint and further operator.
  public Map<String, Value> values(Value state) {
    int[] numbers = numbers(state);
    var truths = truths(state);
    var values = new LinkedHashMap<String, Value>();
    formulas.forEach((name, code) ->
        truths
            .map(it -> Value.of(it.get(values.size())))
            .or(() -> ifDefined(() -> numbering.value(evaluator.value(code, numbers))))
            .ifPresent(it -> values.put(name, it)));
    return values;
  }

  /// Returns the positions of some formulas in the result of [#truths].
  int[] positions(List<String> names) {
    return names.stream().mapToInt(List.copyOf(formulas.keySet())::indexOf).toArray();
  }

  /// Returns the positions of the true ones among the [#values], if all of them are booleans.
  Optional<BitSet> truths(Value state) {
    int[] numbers = numbers(state);
    return ifDefined(() -> evaluator.truths(allFormulas, numbers));
  }

  /// Returns whether each `PROPERTY` allows a step, or without `from` an initial state.
  public Map<String, Boolean> properties(@Nullable Value from, Value to) {
    boolean allHold = from != null && allowsStep(from, to);
    var truths = new LinkedHashMap<String, Boolean>();
    for (var name : properties) {
      int[] next = numbers(to);
      ifDefined(() ->
              from == null
                  ? evaluator.holds(code(safety(name).initially()), next)
                  : allHold || evaluator.holds(code(safety(name).everyStep()), numbers(from), next))
          .ifPresent(it -> truths.put(name, it));
    }
    return truths;
  }

  /// Whether every `PROPERTY` is known to allow a step.
  boolean allowsStep(Value from, Value to) {
    if (properties.isEmpty()) {
      return true;
    }
    int[] before = numbers(from);
    int[] after = numbers(to);
    return ifDefined(() -> evaluator.truths(allProperties, before, after))
        .filter(it -> it.cardinality() == properties.size())
        .isPresent();
  }

  private ResolvedSpec.Safety safety(String property) {
    return Objects.requireNonNull(resolved.properties().get(property));
  }

  /// Returns all steps from a state. A step occurs twice if two branches of an action allow it.
  public Optional<List<Transition>> steps(Value state) {
    return steps(state, evaluator::successors);
  }

  /// Returns each step from a state, with all [routes][Routes] to it. In a route, an element that
  /// `\E` has bound is a [Value], and any other entry an `Integer`.
  Optional<Map<Transition, List<List<Object>>>> routes(Value state) {
    var routes = new Routes();
    return steps(state, from -> evaluator.successors(from, routes))
        .map(steps -> {
          var all = new LinkedHashMap<Transition, List<List<Object>>>();
          for (int i = 0; i < steps.size(); i++) {
            var route = routes.of(i).stream().<Object>map(it -> it < 0 ? it : numbering.value(it));
            all.computeIfAbsent(steps.get(i), _ -> new ArrayList<>(1)).add(route.toList());
          }
          return all;
        });
  }

  private Optional<List<Transition>> steps(Value state, Function<int[], Successors> search) {
    int[] from = numbers(state);
    recent.clear();
    recent.put(state, from);
    return ifDefined(() -> {
      var successors = search.apply(from);
      var steps = new ArrayList<Transition>(successors.count());
      for (int i = 0; i < successors.count(); i++) {
        int[] to = new int[from.length];
        successors.copyState(i, to);
        var action = actions.computeIfAbsent(successors.event(i), numbering::action);
        var next = numbering.state(to);
        recent.put(next, to);
        steps.add(new Transition(action, next, isCutOff(from, to)));
      }
      return steps;
    });
  }

  private boolean isCutOff(int[] from, int[] to) {
    return !constraints.stream().allMatch(it -> evaluator.holds(it, to))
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
