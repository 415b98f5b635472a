package tern.checker.tools.docs;

import java.util.List;

/// Formats the rows of Markdown tables.
final class Tables {
  private Tables() {}

  static String row(List<String> cells) {
    return "| " + String.join(" | ", cells.stream().map(Tables::escape).toList()) + " |\n";
  }

  static String head(List<String> titles) {
    return row(titles) + "|---".repeat(titles.size()) + "|\n";
  }

  private static String escape(String cell) {
    return cell.replace("|", "\\|");
  }
}
