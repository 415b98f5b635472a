package tern.cli.lab;

import io.vavr.collection.TreeSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import tern.binding.Installation;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.kernel.Repair;
import tern.lab.servers.Jvm;
import tern.lab.servers.TraceDriver;
import tern.lab.servers.WarmStart;
import tools.jackson.databind.node.JsonNodeFactory;

/// A run of `tern run --lead`, which makes the processes of Tern's runtime take the steps of each
/// [Finding]'s stored trace. It tests the runtime against the model, and says nothing about Ceph.
///
/// @param repairs the repairs to switch on in addition to those in each finding's trace
/// @param reef whether the processes behave as in Ceph Reef, which need not reach a finding
/// @param json whether to print each outcome as a JSON object
/// @param print receives each line of the report
record FindingsRun(TreeSet<Repair> repairs, boolean reef, boolean json, Consumer<String> print) {
  /// An estimate of the processes that one finding starts, including those that restart.
  private static final int STARTS_PER_FINDING = 4;

  /// Returns the named finding, or every finding if `name` is `all`.
  static List<Finding> chosen(String name, Consumer<String> notice) {
    var findings = Findings.of(Installation.spec());
    return name.equals("all") ? findings.all() : List.of(findings.named(name, notice));
  }

  /// Makes real processes follow the trace of each finding (a known bug), and prints the outcome.
  /// Returns whether every run went as expected: the processes must behave as the model does, and
  /// the bug must occur if and only if its repair is switched off.
  boolean run(List<Finding> findings, Path home) throws IOException {
    var jvm = WarmStart.of(Jvm.of(/* small= */ true), STARTS_PER_FINDING * findings.size());
    Consumer<String> progress = findings.size() == 1 && !json ? print : _ -> {};
    boolean expected = true;
    int reproducedCount = 0;
    for (var finding : findings) {
      var ending = follow(finding, home.resolve(finding.name()), jvm, progress);
      boolean reproduced = ending.violated().contains(finding.property());
      reproducedCount += reproduced ? 1 : 0;
      expected &= ending.faithful() && (reproduced ? mayOccur(finding) : !mustOccur(finding));
      print.accept(outcome(finding, reproduced, ending.words()));
    }
    if (!json) {
      print.accept(
          "Violations reached by Tern's processes: %s of %s, %s."
              .formatted(
                  reproducedCount, findings.size(), expected ? "as expected" : "NOT AS EXPECTED"));
    }
    return expected;
  }

  /// Makes processes, whose files are in `home`, take the steps of a finding's stored trace.
  private TraceDriver.Ending follow(Finding finding, Path home, Jvm jvm, Consumer<String> progress)
      throws IOException {
    var spec = Installation.spec();
    var stored = ReplayedFinding.model(spec, finding);
    var steps = ReplayedFinding.read(spec.resolve("findings"), finding, stored).steps();
    var events = steps.stream().map(it -> it.event()).toList();
    var model = stored.repairedBy(stored.repairs().addAll(repairs)).withReef(reef || stored.reef());
    return TraceDriver.along(model, events, home, jvm, progress);
  }

  /// Returns a finding's line of the report.
  private String outcome(Finding finding, boolean reproduced, String ending) {
    if (!json) {
      return finding.name() + ": " + ending;
    }
    return JsonNodeFactory.instance
        .objectNode()
        .put("finding", finding.name())
        .put("cameTrue", reproduced)
        .put("ending", ending)
        .toString();
  }

  private boolean mayOccur(Finding finding) {
    return !repairs.contains(finding.repair());
  }

  private boolean mustOccur(Finding finding) {
    return mayOccur(finding) && !reef;
  }
}
