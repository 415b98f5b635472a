package tern.checker.conform;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.engine.usercode.Watchdog;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.Disagreement;
import tern.tla.referee.RefereedSpec;
import tern.tla.referee.StateFacts;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.SpecStep;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.Verdict;
import tern.tla.wire.PropertyShape;

/// Takes TLC's part in a [Conformance], with Tern's evaluator. The comparison says which state
/// comes next, so the spec's side stores no states.
///
/// Only two results count: equal graphs, once TLC agrees on a sample, and a difference that TLC
/// confirms. In every other case, such as a violation or an error, TLC must search the spec itself.
@Internal
public final class EvaluatedComparison {
  /// The number of states that each side handles in a row, so that its data stays in the CPU cache.
  private static final int BATCH = 1_024;

  private final SpecEvaluator spec;
  private final Conformance<?, ?> conformance;
  private final Reader reader;
  private final List<String> predicates;
  private final int sampleSize;
  private final long begin = System.nanoTime();
  private long initial;
  private long transitions;
  private int depth;

  /// The end of a comparison.
  ///
  /// @param search the verdict and the counts that TLC's search would have had
  /// @param sample the number of states on which TLC agrees; 0 unless the graphs are equal
  public record Result(TlcResult search, int sample) {}

  /// Prepares the Java side for the spec's values, before they are compared.
  interface Reader {
    /// Returns the steps in the form in which they are compared.
    List<TraceStep> expect(StateFacts facts);

    default void expectStarts(List<Value> starts) {}
  }

  /// Prepares a comparison in which each step has the name of the outermost action.
  public EvaluatedComparison(SpecEvaluator spec, Conformance<?, ?> conformance, int sampleSize) {
    this(spec, conformance, EvaluatedComparison::outermost, conformance.predicates(), sampleSize);
  }

  /// Prepares a comparison.
  ///
  /// @param predicates the spec's names for those of the `conformance`
  EvaluatedComparison(
      SpecEvaluator spec,
      Conformance<?, ?> conformance,
      Reader reader,
      List<String> predicates,
      int sampleSize) {
    this.spec = spec;
    this.conformance = conformance;
    this.reader = reader;
    this.predicates = predicates;
    this.sampleSize = sampleSize;
  }

  private static List<TraceStep> outermost(StateFacts facts) {
    return facts.steps().stream()
        .map(SpecStep::step)
        .map(it -> it.chains().isEmpty() ? it : new TraceStep(it.action(), it.state()))
        .toList();
  }

  /// Compares the graphs for at most `time`. Empty if TLC must search the spec instead, with a new
  /// [Conformance].
  ///
  /// @throws Disagreement if the evaluator and TLC differ
  public Optional<Result> run(Duration time) {
    var result = new AtomicReference<Optional<Result>>();
    new Watchdog(time).runAll(List.of(() -> result.set(runWatched())));
    return result.get();
  }

  private Optional<Result> runWatched() {
    try {
      return onSpec(this::translate).flatMap(this::compare);
    } catch (TlcException _) {
      return Optional.empty();
    } catch (OutOfTime _) {
      return stopped();
    }
  }

  private Optional<RefereedSpec> translate() {
    return spec.tlc().isBundledVersion()
        ? RefereedSpec.of(spec, predicates, sampleSize)
            .filter(_ -> spec.shapes().stream().noneMatch(EvaluatedComparison::needsTlc))
        : Optional.empty();
  }

  private static boolean needsTlc(PropertyShape property) {
    return property.hasLiveness() || property.hasOtherSafety();
  }

  private Optional<Result> compare(RefereedSpec evaluator) {
    var starts = onSpec(spec::starts);
    if (starts.isEmpty() || !onSpec(() -> starts.stream().allMatch(evaluator::allowsStart))) {
      return Optional.empty();
    }
    initial = starts.size();
    reader.expectStarts(starts);
    if (!conformance.begin(starts)) {
      return stopped();
    }
    for (int left = 0; conformance.waiting() > 0; ) {
      if (left == 0) {
        left = conformance.waiting();
        depth++;
        evaluator.sampleLevel(conformance.expected(1).getFirst());
      }
      var states = conformance.expected(Math.min(left, BATCH));
      var facts = onSpec(() -> leadingFacts(evaluator, states));
      for (int i = 0; i < facts.size(); i++) {
        if (!next(states.get(i), facts.get(i))) {
          return conformance.hasMismatch() ? askTlc(evaluator, states.get(i)) : stopped();
        }
      }
      if (facts.size() < states.size()) {
        return Optional.empty();
      }
      left -= states.size();
    }
    conformance.requireDistinct();
    return Optional.of(result(new Verdict.Holds(), onSpec(evaluator::review)));
  }

  /// Returns the facts of the states before the first one that needs TLC. A later state must not
  /// delay the report of a violation there.
  private static List<StateFacts> leadingFacts(RefereedSpec evaluator, List<Value> states) {
    return states.stream()
        .map(evaluator::facts)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  private boolean next(Value state, StateFacts facts) {
    var steps = reader.expect(facts);
    transitions += steps.size();
    return conformance.next(new Expansion(state, facts.truths(), steps));
  }

  /// Has TLC recompute the way to a mismatch, and compares its state again with TLC's answer. That
  /// may be equal, since a class can name a step after any action that it calls.
  private Optional<Result> askTlc(RefereedSpec evaluator, Value state) {
    var path = conformance.retract();
    var facts =
        onSpec(() -> {
          evaluator.confirm(path);
          var truths = SpecAnswers.truths(spec.service().values(predicates, state));
          return new StateFacts(spec.steps(state), truths);
        });
    return next(state, facts) ? Optional.empty() : stopped();
  }

  private Optional<Result> stopped() {
    return Optional.of(result(new Verdict.Cancelled(), /* sample= */ 0));
  }

  private Result result(Verdict verdict, int sample) {
    double seconds = (System.nanoTime() - begin) / 1e9;
    return new Result(
        new TlcResult(verdict, conformance.found(), initial + transitions, initial, depth, seconds),
        sample);
  }

  /// Does some work on the spec's side, which the time limit interrupts.
  private static <T> T onSpec(Supplier<T> work) {
    var result = new AtomicReference<T>();
    Watchdog.inOwnCode();
    try {
      Watchdog.interruptIfOverdue(() -> result.set(work.get()));
    } catch (IllegalStateException e) { // from the evaluator, or from a wait for TLC
      throw Watchdog.isOverdue() ? new OutOfTime() : e;
    }
    Watchdog.atStart();
    return result.get();
  }

  private static final class OutOfTime extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
