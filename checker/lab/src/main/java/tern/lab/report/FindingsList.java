package tern.lab.report;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Likelihood;
import tern.engine.report.Paper;
import tern.lab.plans.Plans;

/// The list that `tern findings` prints: one line for each finding, grouped by its evidence and
/// then by its likelihood.
public final class FindingsList {
  /// Orders findings by the number of releases on which they were reproduced, the most first, and
  /// then by likelihood, the likeliest first. A finding that loses data comes before all others.
  public static final Comparator<Finding> ORDER =
      Comparator.comparing((Finding it) -> !it.losesData())
          .thenComparingInt(it -> -it.evidence().reproducedOn().size())
          .thenComparing(it -> it.production().likelihood());

  private static final String OTHER_MEANS = "*";

  private final List<Finding> findings;
  private final List<String> lines = new ArrayList<>();

  private FindingsList(List<Finding> findings) {
    this.findings = findings;
  }

  /// Returns the lines of the list, none longer than 80 columns.
  public static List<String> of(Findings findings) {
    var list = new FindingsList(findings.all());
    list.add(
        "Findings are bugs in Tern's model of subtree migration in Ceph. They are grouped"
            + " by their evidence on unmodified Ceph, and then by likelihood in production. Each"
            + " line gives the finding, the Ceph component, and the symptom that an operator would"
            + " see.",
        0);
    findings.all().stream()
        .sorted(ORDER)
        .collect(
            groupingBy(
                it -> (it.losesData() ? "loses data; " : "") + it.evidence().summary(),
                LinkedHashMap::new,
                toList()))
        .forEach(list::group);
    for (var bug : findings.unmodelled()) {
      list.paragraph("%s (%s): %s.".formatted(bug.name(), bug.summary(), bug.evidence().summary()));
    }
    list.plans();
    list.likelihoods();
    return list.lines;
  }

  private void group(String evidence, List<Finding> group) {
    var heading = Character.toUpperCase(evidence.charAt(0)) + evidence.substring(1);
    paragraph("%s (%s):".formatted(heading, group.size()));
    group.stream()
        .collect(groupingBy(it -> it.production().likelihood(), TreeMap::new, toList()))
        .forEach((likelihood, rows) -> {
          lines.add("  " + likelihood);
          rows.forEach(this::row);
        });
  }

  private void row(Finding finding) {
    var mark = Plans.otherMeans(finding.name()).isPresent() ? OTHER_MEANS : " ";
    var columns =
        "  %s %s%s"
            .formatted(
                mark,
                cell(finding, Finding::name),
                cell(finding, it -> it.source().component().toString()));
    add(columns + finding.summary(), columns.length());
  }

  /// Returns a finding's value in a column, padded to the column's width.
  private String cell(Finding finding, Function<Finding, String> column) {
    int width = findings.stream().map(column).mapToInt(String::length).max().orElse(0);
    var value = column.apply(finding);
    return value + " ".repeat(width + 2 - value.length());
  }

  private void plans() {
    paragraph(
        OTHER_MEANS
            + " The plan that reproduces the finding uses other means than the finding's trace.");
    for (var finding : findings) {
      Plans.whyNoPlan(finding.name())
          .ifPresent(reason -> paragraph(finding.name() + " has no plan. " + reason));
    }
  }

  private void likelihoods() {
    paragraph(
        "A plan forces the order of events, so it does not show how often a bug occurs. The"
            + " likelihood is model-labelled: estimated by a language model, not measured.");
    for (var level : Likelihood.values()) {
      if (findings.stream().anyMatch(it -> it.production().likelihood() == level)) {
        add("  " + level + ": " + level.sentence(), 4);
      }
    }
  }

  private void paragraph(String text) {
    lines.add("");
    add(text, 0);
  }

  private void add(String text, int hang) {
    lines.addAll(Paper.wrap(text, Paper.LEAST, hang));
  }
}
