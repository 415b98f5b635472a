package tern.checker.tools.docs;

import java.nio.file.Path;
import java.util.TreeMap;
import tern.checker.tools.corruption.DetectedCorruptions;
import tern.checker.tools.corruption.StateReport;
import tern.checker.tools.corruption.UndetectedCorruptions;

/// Generates the report on state coverage: which properties fail when one component of the state is
/// given a wrong value, or why none does.
final class StateTable {
  private StateTable() {}

  /// Returns a Markdown table of the properties that detect a wrong value in each state component.
  /// The table is followed by the reasons why wrong values in the other components go undetected.
  /// The properties are read from `spec/coverage/noticed.json`, and the reasons from
  /// `spec/coverage/unnoticed.json`.
  static String of(Path spec) {
    var reasons = UndetectedCorruptions.read(spec.resolve("coverage/unnoticed.json"));
    var report =
        StateReport.of(DetectedCorruptions.read(spec.resolve("coverage/noticed.json")), reasons);
    var table = new MarkdownTable("component", "detected by");
    for (var line : report.lines()) {
      if (!line.noticedBy().isEmpty()) {
        table.add("`" + line.component() + "`", String.join(", ", line.noticedBy()));
      }
    }
    var summary = "Every component, with the properties that detect a wrong value";
    return MarkdownTable.folded(summary, table) + "\n" + reasons(reasons);
  }

  private static String reasons(UndetectedCorruptions reasons) {
    var text =
        new StringBuilder("Components in which no property detects a wrong value, and why:\n\n");
    var byReason = new TreeMap<String, String>();
    reasons.why().forEach((it, why) -> byReason.merge(why, "`" + it + "`", "%s, %s"::formatted));
    byReason.forEach((why, components) -> text.append("- %s: %s\n".formatted(components, why)));
    return text.toString();
  }
}
