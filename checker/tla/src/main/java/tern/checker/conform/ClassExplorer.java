package tern.checker.conform;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.engine.explore.Limits;
import tern.engine.text.Warning;
import tern.harness.Property;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.RefereedSpec;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.GraphListener;
import tern.tla.tlc.SpecOutline;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.Verdict;
import tern.tla.wire.Fault;

/// Explores a user's protocol during one run of TLC, and passes TLC's states to a [Conformance].
///
/// The exploration begins once TLC has read the spec, so that only the properties that the spec
/// defines are evaluated. It expands just the states that TLC has expanded. So the spec's
/// constraints bound the protocol too, and a protocol with infinitely many states shows its first
/// difference.
final class ClassExplorer<S, E> implements GraphListener {
  private final SpecComparison<S, E> comparison;

  /// The spec without its constraints; null if it has none.
  private final @Nullable SpecEvaluator unconstrained;

  private final Supplier<Limits> limits;
  private final ConformProgress progress;
  private SpecOutline outline = SpecOutline.EMPTY;

  // Both are null until TLC has read the spec and called outline(), which precedes all states.
  private @Nullable ClassSide<S, E> side;
  private @Nullable Conformance<S, E> conformance;

  /// The result of one run of TLC.
  ///
  /// @param finding the details of the mismatch; null unless the outcome is a difference
  /// @param notes the notes on the protocol's side of the comparison
  /// @param warnings the warnings about the protocol
  /// @param doubts the doubts about the protocol's side of the comparison
  /// @param outline what the spec defines; nothing if TLC was stopped before it had read the spec
  record Result<S, E>(
      Outcome outcome,
      @Nullable Finding<S, E> finding,
      List<String> notes,
      List<String> warnings,
      List<Warning> doubts,
      SpecOutline outline) {}

  /// Creates a listener.
  ///
  /// @param unconstrained computes the steps that a constraint cuts off, which TLC's search does
  ///   not report; null if the spec has no constraints
  /// @param limits returns the limits of the exploration, with the time that is left
  ClassExplorer(
      SpecComparison<S, E> comparison,
      @Nullable SpecEvaluator unconstrained,
      Supplier<Limits> limits,
      ConformProgress progress) {
    this.comparison = comparison;
    this.unconstrained = unconstrained;
    this.limits = limits;
    this.progress = progress;
  }

  @Override
  public List<String> predicates() {
    return comparison.properties.stream().map(Property::name).toList();
  }

  @Override
  public boolean skipsUndefined() {
    return true;
  }

  @Override
  public Duration timeLimit() {
    return limits.get().time();
  }

  @Override
  public boolean nestsActions() {
    return true;
  }

  @Override
  public void outline(SpecOutline outline) {
    this.outline = outline;
    var started = new ClassSide<>(comparison, unconstrained, outline, limits.get());
    side = started;
    conformance =
        new Conformance<>(
            started.comparer, started.search.graph(), progress, started.search::expand);
  }

  private ClassSide<S, E> side() {
    return Objects.requireNonNull(side, "TLC sent no outline of the spec");
  }

  private Conformance<S, E> conformance() {
    return Objects.requireNonNull(conformance, "TLC sent no outline of the spec");
  }

  @Override
  public boolean begin(List<Value> initial) {
    side().expectStarts(initial);
    return conformance().begin(initial);
  }

  @Override
  public boolean next(Expansion theirs) {
    side().expect(theirs);
    var truths = side().sharedIndexes.stream().map(theirs.truths()::get).toList();
    return conformance().next(new Expansion(theirs.state(), truths, theirs.successors()));
  }

  @Override
  public void fail(Value state, Fault fault) {
    conformance().fail(state, fault);
  }

  /// Returns the number of states that both sides have reached.
  int found() {
    return conformance().found();
  }

  /// Returns a comparison in which the evaluator takes TLC's part. This listener must have got the
  /// outline, and no state.
  EvaluatedComparison evaluated(SpecEvaluator spec) {
    return new EvaluatedComparison(
        spec, conformance(), side(), side().sharedNames(), RefereedSpec.SAMPLE);
  }

  /// Completes the comparison, given the verdict with which TLC ended.
  Result<S, E> finish(Verdict verdict) {
    if (conformance == null && verdict instanceof Verdict.Failed(var fault, var _)) {
      throw new TlcException(fault, /* state= */ null);
    }
    if (conformance == null && verdict instanceof Verdict.Cancelled) {
      return new Result<>(
          new Outcome.Unfinished(/* states= */ 0),
          /* finding= */ null,
          /* notes= */ List.of(),
          /* warnings= */ List.of(),
          /* doubts= */ List.of(),
          outline);
    }
    List<String> warnings = List.of();
    side().search.requireUnchanged();
    if (conformance().isEqual(verdict)) {
      warnings = side().warnings(conformance()::isCompared);
      side()
          .compareAllEqualStates(conformance()::isCompared, limits.get())
          .ifPresent(conformance()::record);
    }
    var outcome = conformance().outcome(verdict, this::actionCounts);
    return new Result<>(
        outcome,
        conformance().firstFinding(verdict),
        side().notes(),
        warnings,
        side().doubts(),
        outline);
  }

  private SortedMap<String, Long> actionCounts() {
    var counts = new TreeMap<String, Long>();
    conformance()
        .events()
        .forEach(
            (event, count) -> counts.merge(comparison.protocol.action(event), count, Long::sum));
    return counts;
  }
}
