package tern.ceph.verify.check;

import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import tern.binding.report.Units;
import tern.ceph.model.file.Manifest.Expected;
import tern.engine.text.Plain;
import tern.engine.text.Text;

/// Formats reports as the rows of a table. Column widths are computed in advance from the expected
/// counts in `manifest.json`, so a row can be printed before the later reports are ready.
public final class ReportTable {
  private static final String MODEL = "model, variant";
  private static final String LARGEST = "999,999";
  private static final String UNKNOWN = "?";

  private final int modelWidth;
  private final int statesWidth;
  private final int stepsWidth;
  private boolean hasHeader;

  public ReportTable(List<Case> cases) {
    modelWidth =
        cases.stream().mapToInt(work -> name(work).length()).reduce(MODEL.length(), Math::max);
    statesWidth = width("states", cases, Expected::distinct);
    stepsWidth = width("steps", cases, Expected::transitions);
  }

  private static int width(String header, List<Case> cases, ToLongFunction<Expected> count) {
    return cases.stream()
        .mapToInt(work -> number(work.expected(), count).length())
        .reduce(header.length(), Math::max);
  }

  private static String number(@Nullable Expected expected, ToLongFunction<Expected> count) {
    return expected == null ? LARGEST : Units.number(count.applyAsLong(expected));
  }

  /// Returns the row of a report, preceded by the header if it is the first row.
  public List<String> next(CaseReport report) {
    var row = row(report);
    if (hasHeader) {
      return List.of(row);
    }
    hasHeader = true;
    return List.of(line(MODEL, "states", "steps", "depth", "equal", "seconds", "result"), row);
  }

  private String row(CaseReport report) {
    var kernel = report.kernel();
    return line(
        name(report.work()),
        Units.number(kernel.distinct()),
        Units.number(kernel.transitions()),
        Units.number(kernel.depth()),
        equal(report),
        Text.format("%.1f", report.seconds()),
        result(report) + (report.cached() ? " (cached)" : ""));
  }

  private String line(Object... cells) {
    var format =
        "%%-%ss  %%%ds  %%%ds  %%5s  %%-5s  %%7s  %%s"
            .formatted(modelWidth, statesWidth, stepsWidth);
    return format.formatted(cells).stripTrailing();
  }

  private static String name(Case work) {
    return Plain.of(work.toString());
  }

  /// Returns the cell that shows whether spec and kernel are equal: `yes`, `no`, `?` if the
  /// comparison is incomplete, or `-` if they were not compared.
  private static String equal(CaseReport report) {
    if (report.spec() == null) {
      return "-";
    }
    if (report.equal()) {
      return "yes";
    }
    return report.mismatch() == null ? UNKNOWN : "no";
  }

  private static String result(CaseReport report) {
    int violations = report.violations().size();
    return switch (report.verdict()) {
      case AS_EXPECTED ->
          violations == 0 ? holding(report) : Text.count(violations, "known violation");
      case HOLDS -> holding(report);
      case VIOLATED -> Text.count(violations, "violation");
      case DIFFERENT ->
          report.onlyGraphChanged()
              ? "changed"
              : report.mismatch() == null ? "unexpected" : report.verdict().toString();
      case UNFINISHED -> report.verdict().toString();
    };
  }

  private static String holding(CaseReport report) {
    long holding = report.properties().stream().filter(it -> !it.isReach() && it.holds()).count();
    return holding == 1 ? "1 property holds" : "%s properties hold".formatted(holding);
  }
}
