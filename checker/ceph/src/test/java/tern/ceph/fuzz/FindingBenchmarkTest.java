package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;

/// Runs a subset of the benchmark `tern fuzz --findings`.
final class FindingBenchmarkTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home", ".."), "spec");

  /// Findings that need a late fault, each in a small model.
  private static final Set<String> PINNED =
      Set.of("resumed-discover", "early-ack", "alone-in-doubt", "kept-cap", "kept-pin");

  private static Stream<Finding> findings(Set<String> names) {
    return Findings.of(SPEC).all().stream().filter(it -> names.contains(it.name()));
  }

  @Test
  @Tag("exhaustive")
  void guidedWalksFindAndReduceThePinnedFindings() {
    var report =
        new FindingBenchmarkReport(
            findings(PINNED)
                .map(it -> FindingBenchmark.of(SPEC, it, 500_000, Strategy.GUIDED))
                .toList());
    assertEquals(PINNED.size(), report.found(), report.toString());
    assertEquals(PINNED.size(), report.near(), report.toString());
  }

  @Test
  void violationsOfOnePropertyAreToldApartByTheirRepairs() {
    var names =
        Set.of(
            "late-cap",
            "denied-cap",
            "kept-cap",
            "refused-cap",
            "unsent-resolve",
            "lost-flush",
            "crossed-requests");
    var all = Findings.of(SPEC).all();
    assertEquals(
        findings(names).map(it -> it.repair().name()).toList(),
        findings(names)
            .map(finding -> {
              var model = ReplayedFinding.model(SPEC, finding);
              var events =
                  ReplayedFinding.read(SPEC.resolve("findings"), finding, model).steps().stream()
                      .map(Step::event)
                      .toList();
              return new RepairCauses(model, all, _ -> events).of(finding.property(), List.of());
            })
            .toList());
  }
}
