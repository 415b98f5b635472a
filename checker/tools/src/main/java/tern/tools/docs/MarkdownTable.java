package tern.tools.docs;

import static java.util.stream.Collectors.joining;

import java.util.List;

/// A Markdown table, which [#toString] returns as text.
final class MarkdownTable {
  private final StringBuilder text = new StringBuilder();

  MarkdownTable(String... titles) {
    this(List.of(titles));
  }

  MarkdownTable(List<String> titles) {
    addRow(titles);
    text.append("|---".repeat(titles.size())).append("|\n");
  }

  void addRow(List<?> cells) {
    var escaped = cells.stream().map(cell -> cell.toString().replace("|", "\\|"));
    text.append(escaped.collect(joining(" | ", "| ", " |\n")));
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
