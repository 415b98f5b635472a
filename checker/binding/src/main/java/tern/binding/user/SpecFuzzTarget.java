package tern.binding.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.binding.TraceView;
import tern.engine.run.FuzzFinding;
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

  SpecFuzzTarget(
      SpecBinding spec, String situation, List<Fault> faults, int maxFaults, Skips skips) {
    super(spec, situation, faults, maxFaults, skips);
    this.spec = spec;
    if (situation.isEmpty()) {
      @SuppressWarnings("unchecked") // with faults, too, a state is one of the spec
      var properties = (List<Property<Object>>) (List<?>) spec.machine().safety().properties();
      var _ = fuzz().check(properties);
    }
    var _ = fuzz().warnedBy(() -> warnings(/* seeksViolations= */ situation.isEmpty()));
    long work = spec.machine().shrinkingWork();
    var _ =
        fuzz().triagedBy(it -> new Triage(it, Causes.NONE, Shrinker.DEFAULT_STATES).within(work));
  }

  private List<Warning> warnings(boolean seeksViolations) {
    var evaluator = spec.machine().spec();
    var warnings = new ArrayList<>(evaluator.remarks().warningsOfSample());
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
