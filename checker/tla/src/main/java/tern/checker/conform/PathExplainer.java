package tern.checker.conform;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.ExplanationSearch.Outcome;
import tern.checker.conform.RefinementFailure.Unexplained;
import tern.checker.conform.Witnesses.Visit;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Fault;

/// Explains each new state of a [Refines], until the first failure. It raises no alarm from a
/// witness alone: only a search of the whole path can fail.
final class PathExplainer {
  final RefinementTally tally;
  private final Witnesses<?> witnesses;
  private final WitnessedSubject replays;
  private @Nullable RefinementFailure failure;

  /// The variables that were hidden on a path whose witness had to be replaced.
  final SortedSet<String> hiddenAtReplacement = new TreeSet<>();

  /// Creates an explainer that shrinks failures on `spare`, which nobody else may use.
  PathExplainer(Witnesses<?> witnesses, Subject spare) {
    this.witnesses = witnesses;
    this.tally = new RefinementTally(witnesses.spec);
    this.replays = new WitnessedSubject(spare, witnesses);
  }

  Optional<RefinementFailure> failure() {
    return Optional.ofNullable(failure);
  }

  /// Explains the state of a subject after some steps. Empty if no further step can be explained.
  ///
  /// @param before the result for the previous state; null if there is none
  Optional<Visit> explain(@Nullable Visit before, SchedulePrefix steps, Subject subject) {
    if (failure != null) {
      return Optional.empty();
    }
    try {
      return witnesses
          .next(before, subject, Witnesses.STEP)
          .flatMap(it -> it.explanation != null ? Optional.of(it) : backtrack(it, steps.schedule()))
          .filter(it -> accept(it, steps, subject.steps() == 0) && it.canGoOn());
    } catch (TlcException e) {
      if (e.fault().kind() == Fault.Kind.SYSTEM || e.fault().kind() == Fault.Kind.AMBIGUITY) {
        throw e;
      }
      failure = new RefinementFailure.Unevaluated(steps.schedule(), e.fault());
      return Optional.empty();
    }
  }

  /// Counts an explained state, and returns whether the spec has violated nothing on the way.
  private boolean accept(Visit visit, SchedulePrefix steps, boolean isAtRest) {
    var explanation = requireNonNull(visit.explanation);
    boolean isReplaced = isReplaced(visit, explanation);
    if (isReplaced) {
      visit.patterns().forEach(it -> hiddenAtReplacement.addAll(it.hidden()));
    }
    tally.add(visit, explanation, isAtRest);
    witnesses
        .violation(explanation, isReplaced ? 0 : visit.position)
        .ifPresent(it -> fail(it, steps.schedule()));
    return failure == null;
  }

  private static boolean isReplaced(Visit visit, SpecPath explanation) {
    return visit.before != null
        && !requireNonNull(visit.before.explanation)
            .state
            .equals(explanation.witness(visit.before.position));
  }

  private void fail(Witnesses.Violation violation, List<String> steps) {
    var shrunk = replays.shrink(violation.property(), steps);
    var shown = violation;
    if (shrunk.size() < steps.size()) {
      var end = replays.follow(shrunk);
      shown = witnesses.violation(requireNonNull(end.explanation), end.position).orElseThrow();
    }
    witnesses.spec.confirm(
        shown.behaviour().since(0).stream()
            .filter(it -> !it.isOutside)
            .map(it -> it.state)
            .toList());
    failure = new RefinementFailure.Violates(shrunk, shown);
  }

  /// Searches for another witness of a state, or else records the failure. A short path needs less
  /// work to refute, so a shrunk one is searched first.
  private Optional<Visit> backtrack(Visit end, List<String> steps) {
    var whole = witnesses.searchWhole(end, Witnesses.QUICK);
    if (whole.outcome() != Outcome.FOUND) {
      var shrunk = replays.shrink(WitnessedSubject.UNEXPLAINED, steps);
      if (shrunk.size() < steps.size()) {
        var shrunkEnd = replays.follow(shrunk);
        var shorter = witnesses.searchWhole(shrunkEnd, Witnesses.FULL);
        if (shorter.outcome() == Outcome.NONE
            || (shorter.outcome() == Outcome.UNKNOWN && whole.outcome() == Outcome.UNKNOWN)) {
          return fail(new Unexplained(shrunk, shrunkEnd, shorter));
        }
      }
      whole = witnesses.searchWhole(end, Witnesses.FULL);
    }
    return whole.outcome() == Outcome.FOUND
        ? Optional.of(new Visit(end.before, end.pattern, whole.search().best().path()))
        : fail(new Unexplained(steps, end, whole));
  }

  private Optional<Visit> fail(Unexplained unexplained) {
    if (unexplained.searched().outcome() == Outcome.NONE) {
      witnesses.spec.confirm(unexplained.searched().search().expanded);
    }
    failure = unexplained;
    return Optional.empty();
  }
}
