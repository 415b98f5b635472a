package tern.checker.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.fuzz.Plan;
import tern.checker.findings.Findings;
import tern.checker.fuzz.Trial;
import tern.checker.fuzz.TrialReport;

/// `fuzz --findings`: the benchmark on the known findings.
final class FindingsTrials {
  private FindingsTrials() {}

  /// Tries the findings with these names, or all; returns whether each is found by the median.
  static boolean run(List<String> names, FuzzOptions options, PrintWriter out) {
    var strategy = options.plan(1, Plan.STEPS).strategy();
    var findings = Findings.of(ModelOptions.spec());
    var named = names.stream().map(findings::named).toList();
    if (!options.json()) {
      out.println(TrialReport.head());
    }
    var trials = new ArrayList<Trial>();
    for (var finding : findings.all()) {
      if (names.isEmpty() || named.contains(finding)) {
        trials.add(Trial.of(ModelOptions.spec(), finding, options.events(Trial.EVENTS), strategy));
        out.println(
            options.json()
                ? TrialReport.json(trials.getLast())
                : TrialReport.row(trials.getLast()));
        out.flush();
      }
    }
    var report = new TrialReport(trials);
    if (!options.json()) {
      out.println(report.summary());
    }
    return report.found() == trials.size();
  }
}
