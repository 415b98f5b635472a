package tern.checker.tools.docs;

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

  void add(Object... cells) {
    addRow(List.of(cells));
  }

  void addRow(List<?> cells) {
    var escaped = cells.stream().map(cell -> cell.toString().replace("|", "\\|"));
    text.append(escaped.collect(joining(" | ", "| ", " |\n")));
  }

  /// Returns `content` in a `<details>` element, of which a browser first shows only the summary.
  static String folded(String summary, Object content) {
    return "<details>\n<summary>%s</summary>\n\n%s\n</details>\n".formatted(summary, content);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
