package tern.ceph.verify.check;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.binding.report.CaseVerdict;
import tern.binding.report.PropertyReport;
import tern.ceph.fuzz.RepairCauses;
import tern.ceph.model.claims.Established;
import tern.ceph.model.file.Manifest;
import tern.checker.conform.Mismatch;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;

/// The result of checking one case.
///
/// @param spec the size of TLC's graph; null if TLC did not run
/// @param kernel the size of the kernel's graph
/// @param equal whether spec and kernel have the same steps and property values in every state
/// @param cached whether TLC's result comes from the cache
/// @param actions the number of transitions of each action
/// @param graphHash the hash of the graph, if spec and kernel are equal or only the kernel was
///   requested; otherwise empty
/// @param differences the unexpected results, one sentence each
/// @param onlyGraphChanged whether there are such results, and each is a count, the depth or the
///   hash in `manifest.json`
/// @param seconds the time taken by TLC and the kernel together
/// @param mismatch the first difference between spec and kernel; null if they are equal or were not
///   compared
/// @param tlcVersion the version of the TLC that produced the results; null if TLC was not used
/// @param sample as in [SpecResults]
/// @param tlcWarnings the warnings that TLC has printed
/// @param established the claims that this check supports
public record CaseReport(
    Case work,
    @Nullable Counts spec,
    Counts kernel,
    boolean equal,
    boolean cached,
    SortedMap<String, Long> actions,
    String graphHash,
    List<PropertyReport> properties,
    List<Counterexample> violations,
    List<String> differences,
    boolean onlyGraphChanged,
    double seconds,
    @Nullable Mismatch mismatch,
    CaseVerdict verdict,
    @Nullable String tlcVersion,
    int sample,
    List<String> tlcWarnings,
    Established established) {
  public CaseReport {
    actions = Collections.unmodifiableSortedMap(new TreeMap<>(actions));
    properties = List.copyOf(properties);
    violations = List.copyOf(violations);
    differences = List.copyOf(differences);
    tlcWarnings = List.copyOf(tlcWarnings);
  }

  /// Returns the entry of `manifest.json` that lists this violation as expected, or empty if there
  /// is none.
  public Optional<Manifest.Violation> known(Counterexample violation) {
    var expected = work.expected();
    return expected == null
        ? Optional.empty()
        : expected.violations().stream()
            .filter(known -> known.property().equals(violation.property()))
            .findFirst();
  }

  /// Returns the name of a repair that removes a violation's trace, or an empty string if none is
  /// known.
  public String repair(Counterexample violation) {
    return known(violation)
        .filter(it -> !it.repair().isEmpty())
        .flatMap(it ->
            RepairCauses.confirm(
                it.repair(), violation.property(), violation.events(), work.kernel(), work.spec()))
        .orElse("");
  }

  /// Returns the answer to the question whether the case is as expected, so that a known violation
  /// passes.
  public Judgement judgement() {
    boolean isUnexpected =
        verdict == CaseVerdict.DIFFERENT || violations.stream().anyMatch(it -> known(it).isEmpty());
    var limit = Warning.unfinished(work + " ran out of time");
    return new Judgement(
        isUnexpected, verdict == CaseVerdict.UNFINISHED ? List.of(limit) : List.of(), Skips.NONE);
  }
}
