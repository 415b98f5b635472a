package tern.page.build;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.checker.findings.Witness;
import tern.checker.model.Manifest.Protocol;
import tern.kernel.Repair;

/// An exercise in which the page's user reproduces a finding: a protocol defect that Tern has
/// found. The exercise starts near the end of the defect's counterexample, and the user must find
/// the remaining steps.
///
/// @param id the name of the repair that fixes the defect
/// @param title a description of the failure
/// @param seen the symptoms that an operator would see
/// @param today a text that says whether current Ceph still has the defect
public record Exercise(String id, String title, String seen, String today, Task task) {
  /// The maximum number of a counterexample's final steps that an exercise leaves to the user.
  private static final int LEFT = 5;

  /// Returns one exercise for each repair, shortest first. If a repair fixes several findings
  /// (known defects), the exercise uses the first of them.
  public static List<Exercise> all(Path home) {
    var spec = home.resolve("spec");
    var exercises = new LinkedHashMap<Repair, Exercise>();
    var findings = Findings.of(spec);
    Witness.all(spec, findings)
        .forEach(it -> exercises.putIfAbsent(it.finding().repair(), of(it, findings)));
    return exercises.values().stream()
        .sorted(Comparator.comparingInt(it -> it.task().begin().size()))
        .toList();
  }

  /// Returns the description of a finding (a known defect) for use as a title. The page does not
  /// show the names of findings, so a reference to another finding is replaced by that finding's
  /// description.
  private static String title(Finding finding, Findings findings) {
    var title = finding.consequence();
    for (var other : findings.all()) {
      title =
          title.replace(
              "As " + other.name() + ",", other.consequence() + " This finding is the same,");
    }
    return title;
  }

  private static Exercise of(Witness witness, Findings findings) {
    var finding = witness.finding();
    int left = Math.min(LEFT, witness.length());
    var begin =
        witness.behaviour().moves().stream()
            .limit(witness.length() - left)
            .map(move -> String.valueOf(move.call()))
            .toList();
    var task =
        new Task(
            finding.model(),
            String.join("\n", finding.changes()),
            finding.protocol() == Protocol.SEED ? "" : "all -" + finding.repair(),
            "",
            "",
            begin,
            finding.situation(),
            left,
            "Reproduce this finding. It is at most " + left + " steps away.",
            "The repair `" + finding.repair() + "`: " + finding.repair().sentence());
    return new Exercise(
        finding.repair().toString(),
        title(finding, findings),
        finding.seen(),
        finding.today(),
        task);
  }
}
