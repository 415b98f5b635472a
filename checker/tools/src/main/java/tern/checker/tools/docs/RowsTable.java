package tern.checker.tools.docs;

import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tern.checker.tools.coverage.RuleReport;
import tern.checker.tools.coverage.RuleReport.RuleResult;
import tern.checker.tools.rules.Reasons;

/// Generates the report that shows which model exercises each rule of the protocol, or why none
/// does. The rules, called rows, are taken from Ceph's source and concern failure, recovery and
/// related cases.
final class RowsTable {
  /// The title of each section of the report, by section number. A section groups related protocol
  /// rules.
  private static final Map<String, String> ABOUT =
      Map.ofEntries(
          entry("1.8", "cancelling an export"),
          entry("1.9", "failure or stop of a rank, and the outcome"),
          entry("1.10", "MDS maps, message delivery, journal"),
          entry("1.11", "journal entries and replay"),
          entry("1.12", "resolve and rejoin"),
          entry("3.1", "how a rank fails, dropped messages"),
          entry("3.7", "cancelled exports and cache expiry, details"),
          entry("3.8", "failure or stop of a rank, details"),
          entry("3.9", "journal, resolve and rejoin, details"),
          entry("5.1", "the export queue"),
          entry("5.2", "splitting a large tree"),
          entry("5.3", "exporting the parts of a split tree"),
          entry("6", "starting an export"),
          entry("7", "stopping a rank"));

  private RowsTable() {}

  static String of(RuleReport report) {
    return counts(report) + '\n' + rows(report) + '\n' + reasons(report);
  }

  private static String counts(RuleReport report) {
    var heads = new ArrayList<>(List.of("section", "subject", "rows", "exercised"));
    for (var kind : Reasons.Kind.values()) {
      heads.add(kind.toString());
    }
    var table = new MarkdownTable(heads);
    report.sections().forEach(section -> table.addRow(counts(section, report.inSection(section))));
    return table.toString();
  }

  private static List<String> counts(String section, List<RuleResult> results) {
    var cells =
        new ArrayList<>(List.of(section, ABOUT.getOrDefault(section, ""), "" + results.size()));
    cells.add("" + results.stream().filter(result -> result.coveredBy().isPresent()).count());
    for (var kind : Reasons.Kind.values()) {
      var reasons = results.stream().flatMap(result -> result.reason().stream());
      long count = reasons.filter(reason -> reason.kind() == kind).count();
      cells.add(count == 0 ? "" : "" + count);
    }
    return cells;
  }

  private static String rows(RuleReport report) {
    var table = new MarkdownTable("section", "row", "rule", "model");
    for (var result : report.results()) {
      var rule = result.rule();
      result
          .coveredBy()
          .ifPresent(
              it -> table.add(rule.section(), "`" + rule.id() + "`", rule.words(), it.where()));
    }
    return MarkdownTable.folded("Every row, with the smallest model that exercises it", table);
  }

  private static String reasons(RuleReport report) {
    var text = new StringBuilder("Rows that no model exercises, and why:\n\n");
    for (var reason : report.reasons()) {
      var rows = reason.rows().stream().map("`%s`"::formatted).collect(joining(", "));
      text.append("- *%s:* %s. %s\n".formatted(reason.kind(), rows, reason.why()));
    }
    return text.toString();
  }
}
