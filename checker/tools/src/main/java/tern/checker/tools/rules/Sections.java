package tern.checker.tools.rules;

import java.util.Comparator;

/// The ordering of the section numbers that group the rules in a coverage report. A section number
/// has the form `chapter.number` or `chapter`.
final class Sections {
  /// Orders rows by section number. A stable sort keeps the rows of one section in their order of
  /// definition.
  static final Comparator<CoverageRule> ORDER =
      Comparator.comparingInt(row -> place(row.section()));

  private Sections() {}

  private static int place(String section) {
    var parts = section.split("\\.", 2);
    int number = parts.length == 1 ? 0 : Integer.parseInt(parts[1]);
    return 100 * Integer.parseInt(parts[0]) + number;
  }
}
