package tern.checker.tools.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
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
    var text =
        new StringBuilder(
            "<details>\n<summary>Every component, with the properties that detect a wrong value</summary>\n\n");
    text.append(Tables.head(List.of("component", "detected by")));
    for (var line : report.lines()) {
      if (!line.noticedBy().isEmpty()) {
        text.append(
            Tables.row(List.of("`" + line.component() + "`", String.join(", ", line.noticedBy()))));
      }
    }
    return text.append("\n</details>\n\n").append(reasons(reasons)).toString();
  }

  private static String reasons(UndetectedCorruptions reasons) {
    var text =
        new StringBuilder("Components in which no property detects a wrong value, and why:\n\n");
    for (var why : new TreeSet<>(reasons.why().values())) {
      var components =
          reasons.why().entrySet().stream()
              .filter(entry -> entry.getValue().equals(why))
              .map(entry -> "`" + entry.getKey() + "`")
              .toList();
      text.append("- ").append(String.join(", ", components)).append(": ").append(why).append('\n');
    }
    return text.toString();
  }
}
