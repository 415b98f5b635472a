package tern.checker.tools.docs;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import tern.checker.tools.coverage.RuleReport;
import tern.checker.tools.coverage.RuleReport.RuleResult;
import tern.checker.tools.rules.Reasons;
import tern.checker.tools.rules.Section;

/// Generates the report that shows which model exercises each rule of the protocol, or why none
/// does. The rules, called rows, are taken from Ceph's source and concern failure, recovery and
/// related cases.
final class RowsTable {
  private RowsTable() {}

  static String of(RuleReport report) {
    return counts(report) + '\n' + rows(report) + '\n' + reasons(report);
  }

  private static String counts(RuleReport report) {
    var heads = new ArrayList<>(List.of("section", "rows", "exercised"));
    for (var kind : Reasons.Kind.values()) {
      heads.add(kind.toString());
    }
    var table = new MarkdownTable(heads);
    report.sections().forEach(section -> table.addRow(counts(section, report.inSection(section))));
    return table.toString();
  }

  private static List<String> counts(Section section, List<RuleResult> results) {
    var cells = new ArrayList<>(List.of(section.title, "" + results.size()));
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
          .ifPresent(it ->
              table.add(rule.section().title, "`" + rule.id() + "`", rule.words(), it.where()));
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
