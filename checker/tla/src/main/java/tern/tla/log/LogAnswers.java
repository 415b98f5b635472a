package tern.tla.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.Disagreement;
import tern.tla.referee.RefereedSpec;
import tern.tla.referee.StateFacts;

/// Evaluates a spec in the states of a log, with Tern's evaluator or with TLC. Not thread-safe.
///
/// The evaluator knows only one name of each step, and a line may use any action that the step
/// calls. So the evaluator may find too few matching steps: its answers can show that a log is
/// allowed, but not that it is wrong.
final class LogAnswers {
  /// The first and largest `credit`. At 0, the evaluator is no longer asked, since a state without
  /// its answer may cost TLC's work twice.
  private static final int MAX_CREDIT = 100;

  final SpecEvaluator spec;
  private final List<String> invariants;

  /// Null if TLC gives all answers.
  private final @Nullable RefereedSpec evaluator;

  /// The evaluator's facts of the states before and after the current line.
  private final Map<Value, Optional<StateFacts>> facts = new HashMap<>();

  /// Rises with each state for which the evaluator has an answer, and falls with each other.
  private int credit = MAX_CREDIT;

  private LogAnswers(SpecEvaluator spec, @Nullable RefereedSpec evaluator) {
    this.spec = spec;
    this.invariants = spec.invariants();
    this.evaluator = evaluator;
  }

  static LogAnswers ofTlc(SpecEvaluator spec) {
    return new LogAnswers(spec, /* evaluator= */ null);
  }

  /// Returns the answers of the evaluator, for which TLC stands in where necessary. Empty if TLC
  /// must evaluate the whole spec.
  static Optional<LogAnswers> ofEvaluator(SpecEvaluator spec) {
    return RefereedSpec.of(spec, /* predicates= */ List.of(), RefereedSpec.SAMPLE)
        .map(it -> new LogAnswers(spec, it));
  }

  /// Whether the steps of a line are all that match it.
  boolean findsAllSteps() {
    return evaluator == null;
  }

  /// Returns for each state the steps that have the action and the parameters of a line.
  List<List<TraceStep>> steps(List<Value> states, SpecLine line) {
    facts.keySet().retainAll(Set.copyOf(states));
    if (evaluator != null
        && hasEvaluatorsName(line)
        && states.stream().allMatch(it -> facts(it).isPresent())) {
      return states.stream()
          .map(state ->
              facts(state).orElseThrow().allSteps().stream()
                  .filter(it -> line.namesOneOf(List.of(it.action())))
                  .toList())
          .toList();
    }
    return spec.service().namedSteps(states).stream()
        .map(steps ->
            steps.stream()
                .filter(it -> line.namesOneOf(it.calls()))
                .map(it -> new TraceStep(it.action(), it.state()))
                .toList())
        .toList();
  }

  /// Whether a line has no action, or names exactly one of those that the user wrote in `Next`.
  private boolean hasEvaluatorsName(SpecLine line) {
    var call = line.call();
    return call == null
        || (spec.service().listedActions().contains(call.action())
            && !spec.service().sharedNames().contains(call.action()));
  }

  /// Returns the invariants that a state violates.
  List<String> violatedIn(Value state) {
    if (invariants.isEmpty() || facts(state).isPresent()) {
      return List.of();
    }
    var values = spec.service().values(invariants, state);
    return IntStream.range(0, invariants.size())
        .filter(i -> !values.get(i).equals(Value.of(true)))
        .mapToObj(invariants::get)
        .toList();
  }

  /// Returns each `PROPERTY` that a step of the spec violates, or without `from` an initial state.
  List<String> violatedBy(@Nullable Value from, Value to) {
    return from != null && facts(from).isPresent() ? List.of() : spec.violatedBy(from, to);
  }

  /// Returns the facts of a state if the evaluator finds that neither it nor its steps violate
  /// anything.
  private Optional<StateFacts> facts(Value state) {
    if (evaluator == null || credit == 0) {
      return facts.getOrDefault(state, Optional.empty());
    }
    var known = facts.get(state);
    if (known == null) {
      known = evaluator.facts(state);
      facts.put(state, known);
      credit = known.isPresent() ? Math.min(credit + 1, MAX_CREDIT) : credit - 1;
    }
    return known;
  }

  /// Has TLC recompute a sample of the evaluator's states, and returns its size.
  ///
  /// @throws Disagreement if TLC has another answer
  int review() {
    return evaluator == null ? 0 : evaluator.review();
  }
}
