package tern.binding.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tern.engine.report.Paper;
import tern.engine.text.Plain;

/// A text table with aligned columns. A column whose cells below the header are all numbers or
/// empty is right-aligned; the others are left-aligned. Text in the last column wraps if a row
/// would be wider than a terminal.
public final class TextTable {
  private static final int COLUMNS = Paper.LEAST;
  private static final int MIN_WRAP_WIDTH = 20;

  private final int headerRows;
  private final List<List<String>> rows = new ArrayList<>();

  /// Creates a table whose first `headerRows` rows are headers.
  public TextTable(int headerRows) {
    this.headerRows = headerRows;
  }

  /// Adds a row. Every row must have as many cells as the first.
  public void add(String... cells) {
    rows.add(Arrays.stream(cells).map(Plain::of).toList());
  }

  /// Returns the lines of the table, without trailing spaces.
  public List<String> lines() {
    var lines = new ArrayList<String>();
    for (var row : rows) {
      int last = row.size() - 1;
      var line = new StringBuilder();
      for (int column = 0; column < last; column++) {
        line.append(cell(row, column)).append("  ");
      }
      var text = isNumeric(last) ? List.of(cell(row, last)) : wrap(row.get(last), line.length());
      lines.add((line + text.getFirst()).stripTrailing());
      text.stream().skip(1).map(rest -> " ".repeat(line.length()) + rest).forEach(lines::add);
    }
    return lines;
  }

  private String cell(List<String> row, int column) {
    var gap = " ".repeat(width(column) - row.get(column).length());
    return isNumeric(column) ? gap + row.get(column) : row.get(column) + gap;
  }

  private static List<String> wrap(String text, int indent) {
    return Paper.wrap(text, Math.max(COLUMNS - indent, MIN_WRAP_WIDTH), 0);
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }

  private boolean isNumeric(int column) {
    return rows.size() > headerRows
        && rows.stream().skip(headerRows).allMatch(row -> isNumber(row.get(column)));
  }

  private static boolean isNumber(String cell) {
    return cell.chars().allMatch(c -> "0123456789,.".indexOf(c) >= 0);
  }
}
