package tern.page.build;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.checker.findings.Witness;
import tern.checker.lesson.Prose;
import tern.checker.lesson.Task;
import tern.checker.model.Manifest.Protocol;
import tern.kernel.Repair;

/// An exercise in which the page's user reproduces a finding: a protocol defect that Tern has
/// found. The exercise starts near the end of the defect's counterexample, and the user must find
/// the remaining steps.
///
/// @param id the name of the repair that fixes the defect
/// @param title a description of the failure
/// @param seen the symptoms that an operator would see
/// @param evidence the evidence on real Ceph, in a few words
/// @param name the name of the finding, as the commands take it
/// @param aliases the names of findings that open this exercise, each with a notice for the user,
///   which may be empty
public record Exercise(
    String id,
    String title,
    String seen,
    String evidence,
    String name,
    Map<String, String> aliases,
    Task task) {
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
  /// list the names of findings, so a reference to another finding is replaced by that finding's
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

  /// Returns the names of all findings, withdrawn ones included, that have the same repair.
  private static Map<String, String> aliases(Finding shown, Findings findings) {
    var aliases = new TreeMap<String, String>();
    for (var it : findings.all()) {
      if (it.repair() == shown.repair()) {
        var notice =
            "%s has no exercise of its own. This is %s, which has the same repair."
                .formatted(it.name(), shown.name());
        aliases.put(it.name(), it.equals(shown) ? "" : notice);
      }
    }
    for (var it : findings.withdrawn()) {
      var notice = aliases.get(it.successor());
      if (notice != null) {
        aliases.put(it.name(), (it.notice() + " " + notice).strip());
      }
    }
    return aliases;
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
            List.of(),
            begin,
            finding.situation(),
            left,
            Prose.of("Reproduce this finding. It is at most " + left + " steps away."),
            Prose.of("The repair `" + finding.repair() + "`: " + finding.repair().sentence()));
    return new Exercise(
        finding.repair().toString(),
        title(finding, findings),
        finding.seen(),
        finding.evidence().summary(),
        finding.name(),
        aliases(finding, findings),
        task);
  }
}
