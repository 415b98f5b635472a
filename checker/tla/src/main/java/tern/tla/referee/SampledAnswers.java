package tern.tla.referee;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.ResolvedSpec;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.NamedStep;
import tern.tla.wire.StepDetail;

/// Answers the questions of a test that may end at any time, so that its sample cannot wait.
///
/// TLC alone computes the first states. Then the evaluator answers, and TLC also computes an ever
/// smaller share of the states, and each state with a step that [LearntNames] lacks. Each method
/// may throw a [Disagreement]. Not thread-safe.
public final class SampledAnswers {
  /// The number of states that TLC computes before the evaluator is worth its start.
  private static final int TLC_ALONE = 200;

  /// The number of questions of one kind that TLC also answers while their total doubles.
  private static final int SAMPLE_PER_DOUBLING = 128;

  private final SpecEvaluator spec;
  private final Set<String> operators = new LinkedHashSet<>();
  private final Map<StepDetail, LearntNames> names = new HashMap<>();
  private final Set<String> actions = new HashSet<>();
  private final Set<Value> confirmed = new HashSet<>();
  private @Nullable ResolvedSpec resolved;
  private @Nullable EvaluatorAlone own;
  private boolean needsTlc;
  private long stepQuestions;
  private long valueQuestions;
  private long propertyQuestions;

  public SampledAnswers(SpecEvaluator spec) {
    this.spec = spec;
  }

  /// Returns an instance for which TLC computes everything.
  public static SampledAnswers ofTlcAlone(SpecEvaluator spec) {
    var answers = new SampledAnswers(spec);
    answers.needsTlc = true;
    return answers;
  }

  private static boolean isSampled(long question) {
    return question % Math.max(1, Long.highestOneBit(question) / SAMPLE_PER_DOUBLING) == 0;
  }

  /// Returns the evaluator, unless TLC answers alone.
  private Optional<EvaluatorAlone> evaluator() {
    if (needsTlc || stepQuestions <= TLC_ALONE) {
      return Optional.empty();
    }
    if (resolved == null || !resolved.formulas().keySet().containsAll(operators)) {
      resolved = spec.resolved(List.copyOf(operators)).orElse(null);
      own = null;
    }
    try {
      if (resolved != null && (own == null || own.isFull())) {
        own = EvaluatorAlone.of(spec, resolved, operators);
      }
    } catch (Undefined _) {
      own = null;
    }
    needsTlc = own == null;
    return Optional.ofNullable(own);
  }

  /// Returns each way of taking a step from a state, in no particular order. Unless the detail asks
  /// for helpers, their arguments may be those of another state.
  public List<NamedStep> steps(Value state, StepDetail detail) {
    if (detail.helpers()) {
      return stepsOfTlc(state, detail);
    }
    stepQuestions++;
    var steps = evaluator().flatMap(it -> it.routes(state));
    if (steps.isEmpty()) {
      return stepsOfTlc(state, detail);
    }
    var learnt = names.computeIfAbsent(detail, _ -> new LearntNames(spec.service().helpers()));
    var named = learnt.name(state, steps.get());
    if (named.isPresent() && !isSampled(stepQuestions)) {
      return named.get();
    }
    var ofTlc = stepsOfTlc(state, detail);
    if (!learnt.learn(state, steps.get(), ofTlc)) {
      var _ = confirm(List.of(state)); // if that passes, only the names differ
    }
    if (named.isPresent() && !choices(named.get()).equals(choices(ofTlc))) {
      throw new Disagreement(state, "the choices", choices(named.get()), choices(ofTlc));
    }
    return ofTlc;
  }

  /// Returns the steps from a state, with only the names of their actions.
  public List<Transition> transitions(Value state) {
    stepQuestions++;
    var steps = evaluator().flatMap(it -> it.steps(state));
    if (steps.isEmpty()) {
      return stepsOfTlc(state, StepDetail.NAMES).stream().map(Transition::of).toList();
    }
    boolean hasNewAction =
        actions.addAll(steps.get().stream().map(it -> it.action().name()).toList());
    if (hasNewAction || isSampled(stepQuestions)) {
      var _ = confirm(List.of(state));
    }
    return steps.get();
  }

  private List<NamedStep> stepsOfTlc(Value state, StepDetail detail) {
    return spec.service().namedSteps(List.of(state), detail).getFirst();
  }

  private static Set<List<?>> choices(List<NamedStep> steps) {
    return steps.stream().<List<?>>map(it -> List.of(it.action(), it.choices())).collect(toSet());
  }

  /// Returns the values of some constants and state functions in each of some states.
  public List<List<Value>> values(List<String> wanted, List<Value> states) {
    operators.addAll(wanted);
    var evaluator = evaluator();
    var rows = new ArrayList<List<Value>>();
    var forTlc = new ArrayList<Integer>();
    for (var state : states) {
      var values = evaluator.map(it -> it.values(state)).orElse(Map.of());
      var row = wanted.stream().map(values::get).filter(Objects::nonNull).toList();
      if (row.size() < wanted.size() || isSampled(++valueQuestions)) {
        forTlc.add(rows.size());
      }
      rows.add(row);
    }
    var ofTlc = spec.service().valuesInEach(wanted, forTlc.stream().map(states::get).toList());
    for (int i = 0; i < forTlc.size(); i++) {
      var replaced = rows.set(forTlc.get(i), ofTlc.get(i));
      if (replaced.size() == wanted.size() && !replaced.equals(ofTlc.get(i))) {
        throw new Disagreement(states.get(forTlc.get(i)), wanted, replaced, ofTlc.get(i));
      }
    }
    return rows;
  }

  /// Returns the safety properties that a step violates, or without `from` an initial state.
  public List<String> violatedBy(@Nullable Value from, Value to) {
    var properties = spec.safetyProperties();
    var evaluator = properties.isEmpty() ? Optional.<EvaluatorAlone>empty() : evaluator();
    var truths = evaluator.map(it -> it.properties(from, to)).orElse(Map.of());
    boolean allHold = properties.stream().allMatch(it -> truths.getOrDefault(it, false));
    if (allHold && !isSampled(++propertyQuestions)) {
      return List.of();
    }
    var violated = spec.violatedBy(from, to);
    CrossCheck.requireSameProperties(from, to, truths, violated);
    return violated;
  }

  /// Has TLC recompute the steps and the values of the states on which a failure rests. Returns
  /// whether the evaluator has had any part in them.
  public boolean confirm(Collection<Value> states) {
    if (own == null) {
      return false;
    }
    var unconfirmed = states.stream().filter(it -> !confirmed.contains(it)).distinct().toList();
    new CrossCheck(spec, own).states(unconfirmed, /* isExpanded= */ _ -> true);
    confirmed.addAll(unconfirmed);
    return true;
  }
}
