package tern.binding.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.binding.TraceView;
import tern.binding.referee.Referee;
import tern.checker.value.SpecState;
import tern.engine.fuzz.UnrepeatedViolation;
import tern.engine.run.FuzzFinding;
import tern.engine.run.FuzzOutcome;
import tern.engine.run.FuzzReferee;
import tern.engine.shrink.Causes;
import tern.engine.shrink.Shrinker;
import tern.engine.shrink.Triage;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.harness.Fault;
import tern.harness.Property;
import tern.support.UserError;

/// A TLA+ spec, prepared for the fuzzer.
final class SpecFuzzTarget extends UserFuzzTarget {
  private final SpecBinding spec;
  private final Referee referee;
  private boolean hasFinding;

  SpecFuzzTarget(
      SpecBinding spec, String situation, List<Fault> faults, int maxFaults, Skips skips) {
    super(spec, situation, faults, maxFaults, skips);
    this.spec = spec;
    if (situation.isEmpty()) {
      @SuppressWarnings("unchecked") // with faults, too, a state is one of the spec
      var properties = (List<Property<Object>>) (List<?>) spec.machine().safety().properties();
      var _ = fuzz().check(properties);
    }
    var machine = spec.machine();
    this.referee =
        situation.isEmpty()
            ? new Referee(machine, asked(skips), /* operators= */ List.of())
            : new Referee(
                machine, /* properties= */ List.of(), new UserPredicate(spec, situation).operators);
    var _ = fuzz().refereedBy(new Rulings(/* seeksViolations= */ situation.isEmpty()));
    var _ = fuzz().warnedBy(() -> warnings(/* seeksViolations= */ situation.isEmpty()));
    long work = spec.machine().shrinkingWork();
    var _ =
        fuzz().triagedBy(it -> new Triage(it, Causes.NONE, Shrinker.DEFAULT_STATES).within(work));
  }

  private List<String> asked(Skips skips) {
    return spec.machine().spec().properties().stream().filter(it -> !skips.covers(it)).toList();
  }

  /// Puts each violation to the referee. A predicate that was searched for is no property.
  private final class Rulings implements FuzzReferee {
    private final boolean seeksViolations;

    Rulings(boolean seeksViolations) {
      this.seeksViolations = seeksViolations;
    }

    /// A finding that no replay has confirmed has no states to recompute.
    @Override
    public boolean confirms(FuzzFinding<?, ?> finding) {
      var property = seeksViolations ? finding.shrunk().name() : "";
      return noted(
          !finding.isConfirmed() || referee.confirms(property, pathOf(finding.schedule())));
    }

    @Override
    public boolean confirms(UnrepeatedViolation violation) {
      return noted(referee.confirms(violation.name(), (SpecState) violation.state()));
    }

    private boolean noted(boolean agrees) {
      hasFinding |= agrees;
      return agrees;
    }
  }

  /// Returns the warnings of a run that has ended, after TLC has recomputed the sample of a pass.
  private List<Warning> warnings(boolean seeksViolations) {
    if (!hasFinding) {
      referee.review(spec.machine().walkedStates());
      referee.requireNoFailure();
    }
    var warnings = new ArrayList<>(referee.doubt().stream().toList());
    referee
        .failure()
        .map(it -> Warning.note("the run has ended with an error: " + it.error().getMessage()))
        .ifPresent(warnings::add);
    warnings.addAll(spec.machine().spec().remarks().warningsOfSample());
    if (seeksViolations) {
      warnings.addAll(spec.leftOutParts().safetyDoubts());
    }
    return warnings;
  }

  @Override
  public Optional<String> failingPart(FuzzFinding<Object, Object> finding) {
    return withFaults.failingPart(finding.shrunk().name(), finding.schedule().states().getLast());
  }

  @Override
  public Optional<TraceView> errorTrace(List<String> schedule) {
    return spec.viewOfError(traceOf(schedule).path());
  }

  @Override
  public Coverage coverage(FuzzOutcome<?, ?> outcome, boolean early) {
    var gaps = super.coverage(outcome, early);
    var lines = Stream.concat(referee.lines().stream(), gaps.lines().stream());
    return new Coverage(lines.toList(), gaps.json().setAll(referee.json()));
  }

  @Override
  String bound() {
    return "the spec's constraints";
  }

  @Override
  List<String> leftOut() {
    return spec.leftOutParts().ofWalks();
  }

  @Override
  List<String> unusedFormulas() {
    return spec.leftOutParts().unusedFormulas();
  }

  @Override
  public void requireTests(java.nio.file.Path directory) {
    throw new UserError("a test needs a Java class, not a TLA+ spec");
  }
}
