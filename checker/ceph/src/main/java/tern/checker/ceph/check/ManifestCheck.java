package tern.checker.ceph.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.report.CaseVerdict;
import tern.checker.binding.report.PropertyReport;
import tern.checker.binding.report.Units;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Expected;
import tern.checker.conform.Mismatch;
import tern.checker.conform.Outcome;
import tern.checker.engine.Text;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Behaviour;
import tern.checker.tlc.TlcResult;
import tern.checker.tlc.TlcWarning;
import tern.checker.tlc.Verdict;

/// Builds the [CaseReport] of a case: combines the results of the spec and the kernel, and compares
/// them with the expected results in `manifest.json`.
final class ManifestCheck {
  private final Case work;
  private final SpecResults compared;
  private final @Nullable TlcResult tlc;
  private final KernelResults kernel;
  private final TlcOnlyResults named;
  private final List<Counterexample> violations;
  private final List<String> differences = new ArrayList<>();

  private ManifestCheck(Case work, CaseJob.Found found) {
    this.work = work;
    this.compared = found.spec();
    this.tlc = compared.tlc();
    this.kernel = found.kernel();
    this.named = compared.named();
    this.violations = new ArrayList<>(kernel.violations());
  }

  static CaseReport check(
      Case work, CaseJob.Found found, String tlcVersion, List<TlcWarning> warnings) {
    return new ManifestCheck(work, found).report(tlcVersion, warnings);
  }

  private CaseReport report(String tlcVersion, List<TlcWarning> warnings) {
    boolean finished = (tlc == null || addTlc(tlc)) && named.complete();
    violations.addAll(named.violations());
    @Nullable Mismatch mismatch = null;
    var hash = compared.graphHash();
    long repeated = 0;
    switch (compared.outcome()) {
      case Outcome.Equal(var certificate) -> repeated = certificate.repeated();
      case Outcome.Different(var found, var states) -> {
        differences.add(Text.format("spec and kernel differ, after %,d equal states", states));
        mismatch = found;
        // TLC was stopped at the mismatch, but the kernel's results are complete.
        finished = true;
      }
      case Outcome.Alone _ -> {}
      case Outcome.Unfinished _ -> finished = false;
    }
    var spec = tlc == null ? null : counts(tlc, repeated);
    if (finished && tlc != null && spec != null) {
      compareCounts(tlc, spec);
    }
    var expected = work.expected();
    if (finished && expected != null) {
      compare(expected, hash);
    }
    if (finished) {
      work.reaches().stream()
          .filter(name -> !isReached(name))
          .forEach(name -> differences.add(name + " is not reached, but the manifest expects it"));
    }
    return new CaseReport(
        work,
        spec,
        kernel.counts(),
        compared.outcome() instanceof Outcome.Equal,
        compared.cached(),
        kernel.actions(),
        hash,
        properties(),
        violations,
        differences,
        (tlc == null ? 0 : tlc.seconds()) + kernel.counts().seconds(),
        mismatch,
        verdict(finished),
        tlc != null || named.properties().stream().anyMatch(PropertyReport::decided)
            ? tlcVersion
            : null,
        warnings);
  }

  private static Counts counts(TlcResult tlc, long repeated) {
    return new Counts(tlc.distinct(), tlc.transitions() - repeated, tlc.depth(), tlc.seconds());
  }

  private void compareCounts(TlcResult tlc, Counts spec) {
    if (counted(tlc) && differences.isEmpty() && !spec.sameSize(kernel.counts())) {
      differences.add("TLC counts %s, the kernel %s".formatted(text(spec), text(kernel.counts())));
    }
  }

  /// Adds the violations that only TLC found, and returns whether TLC finished before the deadline.
  private boolean addTlc(TlcResult tlc) {
    switch (tlc.verdict()) {
      case Verdict.InvariantViolated(var name, var behaviour) -> addSafety(name, behaviour);
      case Verdict.StepPropertyViolated(var name, var behaviour) -> addSafety(name, behaviour);
      case Verdict.TemporalViolated(var names, var behaviour) ->
          violations.add(new Counterexample(String.join(", ", names), trace(behaviour)));
      case Verdict.Deadlock(var behaviour) ->
          violations.add(new Counterexample("Deadlock", trace(behaviour)));
      case Verdict.Holds _, Verdict.Failed _ -> {}
      case Verdict.Cancelled _ -> {
        return false;
      }
    }
    return true;
  }

  /// Whether TLC explored the whole graph instead of stopping at a violation.
  private static boolean counted(TlcResult tlc) {
    return tlc.verdict() instanceof Verdict.Holds
        || tlc.verdict() instanceof Verdict.TemporalViolated;
  }

  private void addSafety(String name, Behaviour behaviour) {
    boolean shared =
        kernel.properties().stream().anyMatch(p -> p.name().equals(name) && !p.holds());
    if (!shared) {
      violations.add(new Counterexample(name, trace(behaviour)));
      differences.add("TLC finds " + name + " violated, but the kernel does not");
    }
  }

  /// Returns the actions of a behaviour, including the action that closes its loop, if it has one.
  static List<ActionCall> trace(Behaviour behaviour) {
    var steps = new ArrayList<ActionCall>();
    behaviour.steps().stream().skip(1).forEach(step -> steps.add(step.action()));
    if (behaviour.loop() != null) {
      steps.add(behaviour.loop().action());
    }
    return steps;
  }

  private List<PropertyReport> properties() {
    var all = new ArrayList<>(kernel.properties());
    var failed =
        violations.stream().map(Counterexample::property).collect(Collectors.joining(", "));
    for (var name : SpecJob.temporal(work)) {
      boolean counted = tlc != null && counted(tlc);
      boolean violated = List.of(failed.split(", ")).contains(name);
      boolean holds = counted && !violated;
      long states = holds ? kernel.counts().distinct() : 0;
      all.add(new PropertyReport(name, "temporal", holds, states, counted || violated));
    }
    all.addAll(named.properties());
    return all;
  }

  private void compare(Expected expected, String hash) {
    expect("distinct states", expected.distinct(), kernel.counts().distinct());
    expect("transitions", expected.transitions(), kernel.counts().transitions());
    expect("depth", expected.depth(), kernel.counts().depth());
    if (!hash.isEmpty()) {
      expect("graph hash", expected.graphHash(), hash);
    }
    var known =
        expected.violations().stream()
            .collect(Collectors.toMap(Manifest.Violation::property, Function.identity()));
    for (var violation : violations) {
      var before = known.remove(violation.property());
      if (before == null) {
        differences.add(
            "%s is violated in %s steps, which is not expected"
                .formatted(violation.property(), violation.steps()));
      } else {
        expect("steps to violate " + violation.property(), before.steps(), violation.steps());
      }
    }
    known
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

  private CaseVerdict verdict(boolean finished) {
    if (!differences.isEmpty()) {
      return CaseVerdict.DIFFERENT;
    }
    if (!finished) {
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

  private static String text(Counts counts) {
    return Text.format(
        "%,d states, %,d transitions, depth %d",
        counts.distinct(), counts.transitions(), counts.depth());
  }
}
