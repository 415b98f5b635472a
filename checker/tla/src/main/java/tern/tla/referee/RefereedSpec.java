package tern.tla.referee;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Bool;
import tern.checker.value.Value;
import tern.tla.eval.value.Undefined;
import tern.tla.formula.ResolvedSpec;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.SpecStep;

/// Answers for single states of a spec with Tern's evaluator, and keeps a sample of them for TLC.
/// It answers only where the spec violates nothing, so TLC finds and words every violation and
/// every error. Not thread-safe.
public final class RefereedSpec {
  /// The usual size of a sample.
  public static final int SAMPLE = 1_000;

  /// The size of a sample where [#SAMPLE] states would take most of the time.
  public static final int SMALL_SAMPLE = 100;

  private final SpecEvaluator spec;
  private final ResolvedSpec resolved;
  private final List<String> predicates;
  private final List<String> invariants;
  private final List<String> properties;
  private final boolean checksDeadlock;
  private final StateSample sample;
  private final int[] predicatePositions;
  private final int[] invariantPositions;
  private EvaluatorAlone own;

  /// The evaluator's answer to whether some formulas hold, from the best to the worst.
  private enum Ruling {
    ALLOWED,
    UNKNOWN,
    VIOLATED;

    static <T> Ruling of(List<String> names, Function<String, @Nullable T> answers, T truth) {
      var ruling = ALLOWED;
      for (var name : names) {
        T answer = answers.apply(name);
        ruling = ruling.and(answer == null ? UNKNOWN : answer.equals(truth) ? ALLOWED : VIOLATED);
      }
      return ruling;
    }

    Ruling and(Ruling other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  private RefereedSpec(
      SpecEvaluator spec, ResolvedSpec resolved, List<String> predicates, int sampleSize) {
    this.spec = spec;
    this.resolved = resolved;
    this.predicates = predicates;
    this.invariants = spec.invariants();
    this.properties = spec.safetyProperties();
    this.checksDeadlock = spec.config().checksDeadlock();
    this.sample = new StateSample(sampleSize);
    this.own = EvaluatorAlone.of(spec, resolved, predicates);
    this.predicatePositions = own.positions(predicates);
    this.invariantPositions = own.positions(invariants);
  }

  /// Translates a spec. Empty if TLC must evaluate all of it.
  ///
  /// @param predicates the state predicates whose values the caller needs
  public static Optional<RefereedSpec> of(
      SpecEvaluator spec, List<String> predicates, int sampleSize) {
    try {
      return spec.resolved(predicates)
          .map(resolved -> new RefereedSpec(spec, resolved, predicates, sampleSize));
    } catch (Undefined _) {
      return Optional.empty();
    }
  }

  /// Whether the evaluator finds that an initial state satisfies each `PROPERTY`.
  ///
  /// @throws Disagreement if it finds a violation, and TLC does not
  public boolean allowsStart(Value state) {
    var ruling = ofProperties(/* from= */ null, state);
    if (ruling == Ruling.VIOLATED) {
      new CrossCheck(spec, own).properties(/* from= */ null, List.of(state));
    }
    return ruling == Ruling.ALLOWED;
  }

  /// Returns the facts of a state. Empty if the evaluator cannot compute them, or finds that the
  /// state or one of its steps violates the configuration.
  ///
  /// @throws Disagreement if it finds a violation, and TLC does not
  public Optional<StateFacts> facts(Value state) {
    if (Thread.currentThread().isInterrupted()) { // the evaluator polls only in loops
      throw new CancellationException("the evaluation of the spec was interrupted");
    }
    if (own.isFull()) {
      own = EvaluatorAlone.of(spec, resolved, predicates);
    }
    var found = own.steps(state);
    var truths = own.truths(state);
    var ruling =
        truths
            .map(this::ofInvariants)
            .orElse(Ruling.UNKNOWN)
            .and(found.map(it -> ofSteps(state, it)).orElse(Ruling.UNKNOWN));
    if (ruling == Ruling.VIOLATED) {
      confirm(List.of(state));
    }
    if (ruling != Ruling.ALLOWED) {
      return Optional.empty();
    }
    var steps = found.orElseThrow();
    BitSet all = truths.orElseThrow();
    sample.add(state, steps);
    return Optional.of(
        new StateFacts(
            steps.stream()
                .map(it -> new SpecStep(new TraceStep(it.action(), it.next()), !it.isCutOff()))
                .toList(),
            Arrays.stream(predicatePositions).mapToObj(all::get).toList()));
  }

  private Ruling ofInvariants(BitSet truths) {
    return Arrays.stream(invariantPositions).allMatch(truths::get)
        ? Ruling.ALLOWED
        : Ruling.VIOLATED;
  }

  /// Judges the steps from a state. As in TLC, the invariants also apply to a state that a
  /// constraint cuts off.
  private Ruling ofSteps(Value from, List<Transition> steps) {
    var ruling = steps.isEmpty() && checksDeadlock ? Ruling.VIOLATED : Ruling.ALLOWED;
    for (var step : steps) {
      ruling = ruling.and(ofProperties(from, step.next()));
      if (step.isCutOff() && !invariants.isEmpty()) {
        ruling = ruling.and(Ruling.of(invariants, own.values(step.next())::get, Bool.TRUE));
      }
    }
    return ruling;
  }

  private Ruling ofProperties(@Nullable Value from, Value to) {
    return properties.isEmpty() || (from != null && own.allowsStep(from, to))
        ? Ruling.ALLOWED
        : Ruling.of(properties, own.properties(from, to)::get, true);
  }

  /// Adds a state to the sample for its level of a breadth-first search.
  public void sampleLevel(Value state) {
    sample.addLevel(state);
  }

  /// Has TLC recompute the assumptions, and the sample of the states whose facts were given.
  /// Returns the size of that sample.
  ///
  /// @throws Disagreement if TLC has another answer
  public int review() {
    var states = sample.states();
    if (!states.isEmpty()) {
      new CrossCheck(spec, own).assumptions(states.getFirst());
      confirm(states);
    }
    return states.size();
  }

  /// Has TLC recompute the steps and the predicates of some states.
  ///
  /// @throws Disagreement if TLC has another answer
  public void confirm(Collection<Value> states) {
    new CrossCheck(spec, own).states(List.copyOf(states), /* isExpanded= */ _ -> true);
  }
}
