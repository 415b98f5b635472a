package tern.tools.docs;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Evidence;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Release;
import tern.lab.plans.Plans;
import tern.lab.report.FindingsList;

/// Generates the manual's tables on findings, the defects that Tern has found in its model of Ceph.
final class FindingsParts {
  private FindingsParts() {}

  private static long count(Findings findings, Predicate<Finding> test) {
    return findings.all().stream().filter(test).count();
  }

  /// Returns a table that defines each kind of evidence, and counts its findings for each release.
  static String evidence(Findings findings) {
    var head = new ArrayList<>(List.of("evidence", "meaning"));
    head.addAll(byRelease(it -> it.title() + " " + it.version()));
    var table = new MarkdownTable(head);
    for (var verdict : Evidence.Verdict.values()) {
      var row = new ArrayList<>(List.of(verdict.toString(), verdict.sentence()));
      row.addAll(byRelease(release -> count(findings, it -> it.evidence().on(release) == verdict)));
      table.addRow(row);
    }
    return table.toString();
  }

  private static List<String> byRelease(Function<Release, Object> cell) {
    return Stream.of(Release.values()).map(cell).map(Object::toString).toList();
  }

  /// Returns a table with one row for each finding, in the order of `tern findings`, and then one
  /// for each bug that the model lacks.
  static String table(Findings findings) {
    var table =
        new MarkdownTable("finding", "evidence", "symptom", "crash line", "likelihood", "repair");
    Stream.concat(
            findings.all().stream().sorted(FindingsList.ORDER), findings.unmodelled().stream())
        .forEach(it -> table.addRow(row(it)));
    return table.toString();
  }

  private static List<String> row(Bug bug) {
    var evidence = bug.evidence();
    return List.of(
        "`" + bug.name() + "`" + (bug instanceof Finding it ? marks(it) : ""),
        evidence.reproducedOn().size() == Release.values().length ? "all" : evidence.summary(),
        bug.summary().replaceFirst("^(abort|exception): (\\w+)", "$1: `$2`"),
        evidence.results().stream()
            .filter(it -> !it.crash().isEmpty())
            .map(FindingsParts::crashLine)
            .distinct()
            .collect(joining(" or ")),
        bug.production().likelihood().toString(),
        bug instanceof Finding it ? "`" + it.repair() + "`" : "");
  }

  private static String marks(Finding finding) {
    return (finding.shortest() ? "" : "†")
        + (Plans.otherMeans(finding.name()).isPresent() ? "‡" : "");
  }

  /// Returns the function and the text of a crash, without the file and line number.
  private static String crashLine(Evidence.Result run) {
    var text = run.crash().replaceFirst("^\\S+: \\d+: ", "");
    return "`" + (run.function().isEmpty() ? text : run.function() + ": " + text) + "`";
  }
}
