package tern.checker.tools.docs;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.ceph.findings.Component;
import tern.checker.ceph.findings.Evidence;
import tern.checker.ceph.findings.Finding;
import tern.checker.ceph.findings.Findings;
import tern.checker.ceph.findings.Likelihood;
import tern.checker.ceph.findings.Release;
import tern.checker.ceph.findings.ReplayedFinding;
import tern.checker.lab.plans.Plans;
import tern.checker.lab.report.Advice;
import tern.checker.lab.report.FindingsList;

/// Generates the manual's tables and sections on findings, the defects that Tern has found in its
/// model of Ceph.
final class FindingsParts {
  private static final String PAGE = "docs/reference/findings.md";

  private FindingsParts() {}

  /// Returns a table that counts the findings (defects found in the model) by how likely they are
  /// to occur.
  static String scale(Findings findings) {
    var table = new MarkdownTable("likelihood", "what the trace needs", "findings");
    for (var level : Likelihood.values()) {
      table.add(
          level, level.sentence(), count(findings, it -> it.production().likelihood() == level));
    }
    return table.toString();
  }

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

  /// Returns a table with one row for each finding, in the order of `tern findings`.
  static String table(Findings findings) {
    var head = new ArrayList<>(List.of("finding"));
    head.addAll(byRelease(Release::title));
    head.addAll(List.of("what an operator sees", "component", "likelihood"));
    var table = new MarkdownTable(head);
    findings.all().stream().sorted(FindingsList.ORDER).forEach(it -> table.addRow(row(it)));
    return table.toString();
  }

  private static List<String> row(Finding finding) {
    var row = new ArrayList<>(List.of("[%s](%s#%1$s)".formatted(finding.name(), PAGE)));
    row.addAll(byRelease(finding.evidence()::on));
    row.add(finding.summary().replaceFirst("^(abort|exception): (.*)", "$1: `$2`"));
    row.add(finding.source().component().toString());
    row.add(finding.production().likelihood().toString());
    return row;
  }

  /// Returns a section for each withdrawn finding, which says what became of it.
  static String withdrawn(Findings findings) {
    return findings.withdrawn().stream()
        .map(it ->
            "### %s\n\n%s Ceph has [%3$s](#%3$s) instead.\n"
                .formatted(it.name(), it.reason(), it.successor()))
        .collect(joining("\n"));
  }

  /// Returns a sentence for the manual that lists newer versions of Ceph. The source code of these
  /// versions was inspected for the defects found in the model.
  static String compared(Findings findings) {
    return "Those sources are " + findings.compared() + ".\n";
  }

  /// Returns a list of the Ceph components in which at least one defect was found.
  static String components(Findings findings) {
    return Arrays.stream(Component.values())
        .filter(it -> findings.all().stream().anyMatch(f -> f.source().component() == it))
        .map(it -> "- *%s*: %s%n".formatted(it, it.sentence()))
        .collect(joining());
  }

  /// Returns a Markdown section for each finding (a defect found in the model), in the order of
  /// `witnesses`.
  static String sections(List<ReplayedFinding> witnesses) {
    return witnesses.stream().map(FindingsParts::section).collect(joining("\n"));
  }

  private static String section(ReplayedFinding witness) {
    var finding = witness.finding();
    var production = finding.production();
    return """
    ### %s

    %s

    %s
    - An operator sees: %s
    - Likelihood (model-labelled): *%s*. %s
    - Component: %s. Place in Nautilus: %s%s
    - %s: [%s steps](spec/findings/%s.ndjson) in the model `%s`%s, with %s. To see it, run `tern findings %s`.
    - Violation: the %s `%s` fails in the action `%s`. Phases at that moment: %s.
    - Repair: `%s`
    """
        .formatted(
            finding.name(),
            finding.consequence(),
            evidenceItems(finding),
            finding.seen(),
            production.likelihood(),
            production.circumstances(),
            finding.source().component(),
            finding.seedLines(),
            finding.upstream().isEmpty() ? "" : "\n- " + finding.upstream(),
            finding.shortest() ? "Shortest trace" : "Trace (not proven shortest)",
            witness.length(),
            finding.name(),
            finding.model(),
            conditions(finding),
            witness.requiredEvents(),
            finding.name(),
            finding.situation().endsWith("fails") ? "property" : "assertion",
            finding.property(),
            witness.handler(),
            witness.phases(),
            finding.repair());
  }

  private static String evidenceItems(Finding finding) {
    var name = finding.name();
    var evidence = finding.evidence();
    var items = new ArrayList<>(List.of("- Evidence: **" + evidence.summary() + "**."));
    evidence.observations().forEach(it -> items.add("  - " + it));
    evidence.crashes().forEach(it -> items.add("  - " + it.replaceFirst(": (.*)", ": `$1`")));
    Advice.remedy(finding).ifPresent(it -> items.add("- Remedy: " + it));
    Plans.allOf(name).forEach(plan -> items.add("- Plan: " + plan.order()));
    Plans.otherMeans(name).ifPresent(it -> items.add("- Other means than the trace: " + it));
    Plans.whyNoPlan(name).ifPresent(it -> items.add("- No plan: " + it));
    return String.join("\n", items);
  }

  private static String conditions(Finding finding) {
    var changes = finding.changes().stream().map(change -> ", `" + change + "`").toList();
    return String.join("", changes)
        + (finding.head().repairs().isEmpty() ? "" : " and all other repairs");
  }
}
