package tern.ceph.verify.check;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.binding.Detail;
import tern.binding.report.CaseVerdict;
import tern.binding.report.PropertyReport;
import tern.binding.report.TextTable;
import tern.ceph.model.claims.GuaranteeText;
import tern.ceph.model.claims.Summary;
import tern.ceph.trace.describe.Actions;
import tern.checker.conform.MismatchStory;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.engine.text.Text;

/// Formats the text below the table of `tern check`: unexpected results, the guarantees, the
/// violations, and the limits of the verdict.
public final class ReportText {
  private final List<CaseReport> reports;
  private final Paper paper;
  private final Detail detail;
  private final List<String> lines = new ArrayList<>();

  private ReportText(List<CaseReport> reports, Paper paper, Detail detail) {
    this.reports = reports;
    this.paper = new Paper(paper.width(), /* colour= */ false); // control characters get escaped
    this.detail = detail;
  }

  /// Returns the lines that `tern check` prints below its table of `reports`.
  public static List<String> of(List<CaseReport> reports, Paper paper, Detail detail) {
    var text = new ReportText(reports, paper, detail);
    text.addCounterexamples();
    text.addUndecided();
    text.addDifferences("Changed counts and hashes", /* onlyGraphChanged= */ true);
    text.addDifferences("Unexpected results", /* onlyGraphChanged= */ false);
    text.addWarnings();
    text.addProperties();
    var runs = reports.stream().map(CaseReport::established).toList();
    text.addParagraph(GuaranteeText.comparison(runs, paper.width()));
    text.addParagraph(GuaranteeText.table(runs));
    text.addViolations();
    text.addParagraph(Summary.ofCheck(runs, paper.width(), detail));
    if (detail == Detail.FULL || !text.isOneModelAsExpected()) {
      text.addSummary();
    }
    return text.lines.stream().map(Plain::of).toList();
  }

  /// Adds a table for each variant that has violations.
  private void addViolations() {
    reports.stream()
        .filter(report -> !report.violations().isEmpty())
        .collect(groupingBy(report -> report.work().protocol(), LinkedHashMap::new, toList()))
        .forEach((variant, group) -> addParagraph(violationTable(variant, group)));
  }

  private List<String> violationTable(String variant, List<CaseReport> group) {
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("model", "violation in " + variant, "breaks", "steps", "repair"));
    for (var report : group) {
      for (var violation : report.violations()) {
        rows.add(
            List.of(
                report.work().model(),
                violation.property(),
                report.established().brokenBy(violation.property()),
                String.valueOf(violation.steps()),
                repairOrNote(report, violation)));
      }
    }
    boolean isOneModel = reports.stream().map(it -> it.work().model()).distinct().count() == 1;
    var table = new TextTable(/* headerRows= */ 1);
    rows.forEach(row -> table.add(row.stream().skip(isOneModel ? 1 : 0).toArray(String[]::new)));
    return table.lines();
  }

  private static String repairOrNote(CaseReport report, Counterexample violation) {
    var repair = report.repair(violation);
    var note = report.established().note(violation.property());
    if (!repair.isEmpty()) {
      return repair;
    }
    return note.isEmpty() ? "-" : "- (" + note + ")";
  }

  /// Adds a section with a diagram of each violation that only TLC has found.
  private void addCounterexamples() {
    for (var report : reports) {
      for (var violation : report.violations()) {
        if (violation.inSpec() != null) {
          var drawn = violation.drawn(paper, detail);
          addSection(report.work() + ": " + drawn.getFirst(), drawn.subList(1, drawn.size()));
        }
      }
    }
  }

  /// Adds the section that lists the cases that ran out of time.
  private void addUndecided() {
    var found = new ArrayList<String>();
    for (var report : reports) {
      if (report.verdict() == CaseVerdict.UNFINISHED) {
        var all = report.properties();
        long open = all.stream().filter(property -> !property.decided()).count();
        found.add(
            "  %s: %s"
                .formatted(
                    report.work(),
                    open == 0
                        ? "the comparison of spec and kernel is incomplete"
                        : "%s of %s properties are undecided".formatted(open, all.size())));
      }
    }
    addSection("Out of time", found);
  }

  private void addDifferences(String title, boolean onlyGraphChanged) {
    var found = new ArrayList<String>();
    for (var report :
        reports.stream().filter(it -> it.onlyGraphChanged() == onlyGraphChanged).toList()) {
      for (var difference : report.differences()) {
        found.add("  " + report.work() + ": " + difference);
      }
      if (report.mismatch() != null) {
        MismatchStory.tell(report.mismatch(), "kernel", Actions::text)
            .forEach(line -> found.add("    " + line));
      }
    }
    addSection(title, found);
  }

  private void addWarnings() {
    var warnings = reports.stream().flatMap(report -> report.tlcWarnings().stream());
    addSection("Warnings", warnings.distinct().map(warning -> "  " + warning).toList());
  }

  private void addSection(String title, List<String> content) {
    if (!content.isEmpty()) {
      addParagraph(List.of(title));
      lines.addAll(content);
    }
  }

  private void addParagraph(List<String> content) {
    if (!content.isEmpty()) {
      lines.add("");
      lines.addAll(content);
    }
  }

  /// Adds the sections that name the properties that hold in each case that has them. Tern's own
  /// are listed only in full detail.
  private void addProperties() {
    var holding = propertiesThatHold();
    if (detail == Detail.FULL) {
      addNames("Properties that hold", holding.stream().filter(it -> !isFromFile(it)).toList());
    }
    addNames(
        "Properties of your file that hold", holding.stream().filter(this::isFromFile).toList());
  }

  /// Returns the names of the properties that are known to hold in every case that has them.
  private List<String> propertiesThatHold() {
    var holds = new LinkedHashMap<String, Boolean>();
    reports.stream()
        .flatMap(report -> report.properties().stream())
        .filter(it -> !it.isReach())
        .forEach(it -> holds.merge(it.name(), it.holds() && it.decided(), Boolean::logicalAnd));
    return holds.keySet().stream().filter(holds::get).toList();
  }

  private boolean isFromFile(String property) {
    return reports.stream().anyMatch(it -> it.work().properties().has(property));
  }

  private void addNames(String title, List<String> names) {
    if (!names.isEmpty()) {
      addSection(title, Paper.wrap("  " + String.join(", ", names), paper.width(), 2));
    }
  }

  /// Whether the table already shows at a glance what [#addSummary] would count.
  private boolean isOneModelAsExpected() {
    return withVerdict(CaseVerdict.AS_EXPECTED).count() == reports.size()
        && reports.stream().map(it -> it.work().head().model()).distinct().count() == 1;
  }

  private void addSummary() {
    lines.add("");
    for (var verdict : CaseVerdict.values()) {
      long count = withVerdict(verdict).count();
      if (count > 0) {
        var line = Text.count(count, "case") + " " + meaning(verdict);
        lines.addAll(Paper.wrap(line, paper.width(), 2));
      }
    }
    if (detail == Detail.FULL) {
      addGoals();
      addProvenance();
    }
  }

  /// Adds TLC's version, and the number of results that come from the evaluator or the cache.
  private void addProvenance() {
    reports.stream()
        .flatMap(report -> Stream.ofNullable(report.tlcVersion()))
        .findFirst()
        .ifPresent(version -> lines.add("Checked with TLC " + version));
    var evaluated = reports.stream().filter(it -> it.sample() > 0).toList();
    if (!evaluated.isEmpty()) {
      lines.add(
          "Tern's evaluator computed the spec's graph in %s of %s, and TLC agrees on %s"
              .formatted(
                  evaluated.size(),
                  Text.count(reports.size(), "case"),
                  Text.count(evaluated.stream().mapToLong(CaseReport::sample).sum(), "state")));
    }
    long cached = reports.stream().filter(CaseReport::cached).count();
    if (cached > 0) {
      lines.add(
          "%s of %s used a cached result for the spec; --fresh searches it again"
              .formatted(cached, reports.size()));
    }
  }

  /// Returns the words that follow a count of the cases with this verdict, such as `2 cases`.
  private String meaning(CaseVerdict verdict) {
    int violations = withVerdict(verdict).mapToInt(report -> report.violations().size()).sum();
    return switch (verdict) {
      case AS_EXPECTED ->
          "as expected: the counts%s are those in spec/models/manifest.json"
              .formatted(
                  violations == 0 ? "" : " and " + Text.count(violations, "known violation"));
      case HOLDS -> "without a violation";
      case VIOLATED ->
          "with %s; no recorded results apply, so none counts as known"
              .formatted(Text.count(violations, "violation"));
      case DIFFERENT ->
          withVerdict(verdict).allMatch(CaseReport::onlyGraphChanged)
              ? "with changed counts or hashes"
              : "with unexpected results";
      case UNFINISHED -> verdict.toString();
    };
  }

  /// Adds a line that counts the reachability goals (properties that should be true in some state)
  /// reached by at least one case.
  private void addGoals() {
    var goals =
        reports.stream()
            .flatMap(report -> report.properties().stream())
            .filter(PropertyReport::isReach)
            .collect(
                Collectors.toMap(PropertyReport::name, PropertyReport::holds, Boolean::logicalOr));
    long reached = goals.values().stream().filter(it -> it).count();
    if (!goals.isEmpty()) {
      lines.add("%s of %s reached".formatted(reached, Text.count(goals.size(), "goal")));
    }
  }

  private Stream<CaseReport> withVerdict(CaseVerdict verdict) {
    return reports.stream().filter(report -> report.verdict() == verdict);
  }
}
