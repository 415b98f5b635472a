package tern.ceph.verify.check;

import static tern.ceph.model.claims.Established.SPEC_ONLY;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.binding.report.CaseVerdict;
import tern.binding.report.PropertyReport;
import tern.binding.report.Units;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.claims.Sides;
import tern.ceph.model.claims.Vacuity;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Expected;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.conform.Outcome;
import tern.engine.text.Text;
import tern.tla.tlc.Behaviour;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.Verdict;

/// Builds the [CaseReport] of a case: combines the results of the spec and the kernel, and compares
/// them with the expected results in `manifest.json`.
final class ManifestCheck {
  private final Case work;
  private final SpecResults spec;
  private final @Nullable TlcResult tlc;
  private final KernelResults kernel;
  private final TlcOnlyResults tlcOnly;
  private final List<Vacuity> vacuities;

  /// The violations that the kernel or TLC has found.
  private final List<Counterexample> violations;

  /// The unexpected results so far, one sentence each.
  private final List<String> differences = new ArrayList<>();

  /// The number of `differences` that concern the manifest's counts, depth or hash.
  private int graphChanges;

  /// Whether TLC has found a violation of a property that holds in the kernel.
  private boolean specDissents;

  private ManifestCheck(Case work, CaseJob.Found found) {
    this.work = work;
    this.spec = found.spec();
    this.tlc = spec.tlc();
    this.kernel = found.kernel();
    this.vacuities = found.vacuities();
    this.tlcOnly = spec.tlcOnly();
    this.violations = new ArrayList<>(kernel.violations());
  }

  static CaseReport check(
      Case work, CaseJob.Found found, String tlcVersion, List<String> warnings) {
    var check = new ManifestCheck(work, found);
    check.compareResults();
    return check.report(tlcVersion, warnings);
  }

  /// Collects the violations and the unexpected results.
  private void compareResults() {
    if (tlc != null) {
      addTlcViolations(tlc);
    }
    violations.addAll(tlcOnly.violations());
    if (spec.outcome() instanceof Outcome.Different(_, var states)) {
      differences.add(Text.format("spec and kernel differ, after %,d equal states", states));
    }
    if (isFinished()) {
      compareCounts();
      compareWithManifest();
    }
  }

  private CaseReport report(String tlcVersion, List<String> warnings) {
    var specCounts = tlc == null ? null : specCounts(tlc);
    boolean equal = spec.outcome() instanceof Outcome.Equal;
    var mismatch = spec.outcome() instanceof Outcome.Different(var first, _) ? first : null;
    double seconds = (tlc == null ? 0 : tlc.seconds()) + kernel.counts().seconds();
    boolean usedTlc =
        tlc != null || tlcOnly.properties().stream().anyMatch(PropertyReport::decided);
    return new CaseReport(
        work,
        specCounts,
        kernel.counts(),
        equal,
        spec.cached(),
        kernel.actions(),
        spec.graphHash(),
        properties(),
        violations,
        differences,
        graphChanges > 0 && graphChanges == differences.size(),
        seconds,
        mismatch,
        verdict(),
        usedTlc ? tlcVersion : null,
        spec.sample(),
        warnings,
        established());
  }

  private Established established() {
    var sides = specDissents ? Sides.DIFFERENT : spec.sides(work);
    var established = work.established().on(sides).searched(properties()).withVacuities(vacuities);
    for (var property : kernel.properties()) {
      var name = property.name();
      if (property.kind().equals(PropertyReport.STEP)
          && established.sides().includeSpec()
          && !SpecJob.stepProperties(work).contains(name)) {
        established = established.with(name, established.status(name), Established.KERNEL_ONLY);
      }
    }
    for (var violation : violations) {
      var note = note(violation);
      if (!note.isEmpty()) {
        established = established.with(violation.property(), Status.VIOLATED, note);
      }
    }
    return established;
  }

  /// Returns a phrase that qualifies a violation which only TLC has found; may be empty.
  private String note(Counterexample violation) {
    var behaviour = violation.inSpec();
    if (behaviour == null) {
      return "";
    }
    if (KernelViolation.named(violation.property()).isPresent()) {
      return SPEC_ONLY;
    }
    boolean lacksFairness =
        behaviour.repeated().isPresent()
            && work.properties().has(violation.property())
            && !work.properties().behaviours().equals(SpecJob.FAIR);
    return lacksFairness ? "but the file's SPECIFICATION is not FairSpec" : "";
  }

  /// Whether the results are complete enough to be compared with the expected ones.
  private boolean isFinished() {
    boolean tlcCancelled = tlc != null && tlc.verdict() instanceof Verdict.Cancelled;
    return switch (spec.outcome()) {
      // TLC was stopped at the mismatch, but the kernel's results are complete.
      case Outcome.Different _ -> true;
      case Outcome.Unfinished _ -> false;
      case Outcome.Equal _, Outcome.Alone _ -> !tlcCancelled && tlcOnly.complete();
    };
  }

  /// Returns TLC's counts, without the steps that it generated more than once.
  private Counts specCounts(TlcResult result) {
    long repeated = spec.outcome() instanceof Outcome.Equal(var it) ? it.repeated() : 0;
    return new Counts(
        result.distinct(), result.transitions() - repeated, result.depth(), result.seconds());
  }

  /// Compares TLC's counts with the kernel's, unless another difference is already known.
  private void compareCounts() {
    if (tlc == null || !exploredAll(tlc) || !differences.isEmpty()) {
      return;
    }
    var counts = specCounts(tlc);
    if (!counts.sameSize(kernel.counts())) {
      differences.add(
          "TLC counts %s, the kernel %s".formatted(sizeText(counts), sizeText(kernel.counts())));
    }
  }

  /// Adds the violations that only TLC found.
  private void addTlcViolations(TlcResult tlc) {
    switch (tlc.verdict()) {
      case Verdict.InvariantViolated(var name, var behaviour) ->
          addSafetyViolation(name, behaviour);
      case Verdict.StepPropertyViolated(var name, var behaviour) ->
          addSafetyViolation(name, behaviour);
      case Verdict.TemporalViolated(var names, var behaviour) ->
          violations.add(Counterexample.ofTlc(names.getFirst(), behaviour));
      case Verdict.Deadlock(var behaviour) ->
          violations.add(Counterexample.ofTlc("Deadlock", behaviour));
      case Verdict.Holds _, Verdict.Failed _, Verdict.Cancelled _ -> {}
    }
  }

  /// Whether TLC explored the whole graph instead of stopping at a violation.
  private static boolean exploredAll(TlcResult tlc) {
    return tlc.verdict() instanceof Verdict.Holds
        || tlc.verdict() instanceof Verdict.TemporalViolated;
  }

  private void addSafetyViolation(String name, Behaviour behaviour) {
    // TLC reports a conjunct of a step property by its position, and not by the property's name.
    boolean isKnown = kernel.properties().stream().anyMatch(it -> it.name().equals(name));
    var suspects = isKnown ? List.of(name) : SpecJob.stepProperties(work);
    boolean kernelAgrees =
        kernel.properties().stream().anyMatch(it -> suspects.contains(it.name()) && !it.holds());
    if (!kernelAgrees) {
      specDissents = true;
      violations.add(Counterexample.ofTlc(name, behaviour));
      differences.add("TLC finds " + name + " violated, but the kernel does not");
    }
  }

  private List<PropertyReport> properties() {
    var all = new ArrayList<PropertyReport>();
    for (var it : kernel.properties()) {
      boolean failsInSpec = it.holds() && !it.isReach() && isViolated(it.name());
      all.add(failsInSpec ? new PropertyReport(it.name(), it.kind(), false, it.states()) : it);
    }
    for (var name : SpecJob.temporal(work)) {
      boolean explored = tlc != null && exploredAll(tlc);
      boolean violated = isViolated(name);
      boolean holds = explored && !violated;
      long states = holds ? kernel.counts().distinct() : 0;
      boolean decided = explored || violated;
      all.add(new PropertyReport(name, PropertyReport.TEMPORAL, holds, states, decided));
    }
    all.addAll(tlcOnly.properties());
    return all;
  }

  /// Whether a property is violated, alone or as one of several that TLC reports together.
  private boolean isViolated(String property) {
    return violations.stream().anyMatch(it -> it.property().equals(property))
        || (tlc != null
            && tlc.verdict() instanceof Verdict.TemporalViolated(var names, _)
            && names.contains(property));
  }

  private void compareWithManifest() {
    var expected = work.expected();
    if (expected != null) {
      int others = differences.size();
      compareGraph(expected);
      graphChanges = differences.size() - others;
      compareViolations(expected);
    }
    work.reaches().stream()
        .filter(name -> !isReached(name))
        .forEach(name -> differences.add(name + " is not reached, but the manifest expects it"));
  }

  private void compareGraph(Expected expected) {
    expect("distinct states", expected.distinct(), kernel.counts().distinct());
    expect("transitions", expected.transitions(), kernel.counts().transitions());
    expect("depth", expected.depth(), kernel.counts().depth());
    if (!spec.graphHash().isEmpty()) {
      expect("graph hash", expected.graphHash(), spec.graphHash());
    }
  }

  private void compareViolations(Expected expected) {
    var unmatched =
        expected.violations().stream()
            .collect(Collectors.toMap(Manifest.Violation::property, Function.identity()));
    for (var violation : violations) {
      var listed = unmatched.remove(violation.property());
      if (listed == null) {
        differences.add(
            "%s is violated in %s steps, which is not expected"
                .formatted(violation.property(), violation.steps()));
      } else {
        expect("steps to violate " + violation.property(), listed.steps(), violation.steps());
      }
    }
    unmatched
        .values()
        .forEach(missing ->
            differences.add(
                "%s is not violated, but the manifest expects a violation in %s steps"
                    .formatted(missing.property(), missing.steps())));
  }

  /// Whether the exploration reached `name`. An action counts as reached if it was taken, and a
  /// property if it is true in some state.
  private boolean isReached(String name) {
    return kernel.actions().getOrDefault(name, 0L) > 0
        || kernel.properties().stream().anyMatch(p -> p.name().equals(name) && p.states() > 0);
  }

  private void expect(String what, Object expected, Object found) {
    if (!expected.equals(found)) {
      differences.add(
          "%s: %s, but the manifest expects %s".formatted(what, text(found), text(expected)));
    }
  }

  private CaseVerdict verdict() {
    if (!differences.isEmpty()) {
      return CaseVerdict.DIFFERENT;
    }
    if (!isFinished()) {
      return CaseVerdict.UNFINISHED;
    }
    if (work.expected() != null) {
      return CaseVerdict.AS_EXPECTED;
    }
    return violations.isEmpty() ? CaseVerdict.HOLDS : CaseVerdict.VIOLATED;
  }

  private static String text(Object value) {
    return value instanceof Number number ? Units.number(number.longValue()) : value.toString();
  }

  private static String sizeText(Counts counts) {
    return Text.format(
        "%,d states, %,d transitions, depth %d",
        counts.distinct(), counts.transitions(), counts.depth());
  }
}
