package tern.cli.ceph;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import tern.binding.report.CaseVerdict;
import tern.binding.report.Deadline;
import tern.ceph.verify.check.Case;
import tern.ceph.verify.check.CaseReport;
import tern.ceph.verify.check.Checker;
import tern.ceph.verify.check.CounterexamplePage;
import tern.ceph.verify.check.ReportJson;
import tern.ceph.verify.check.ReportTable;
import tern.ceph.verify.check.ReportText;
import tern.ceph.verify.check.TlcUse;
import tern.cli.command.Subcommand;
import tern.cli.html.Browser;
import tern.cli.html.PageHint;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.support.StatusLine;
import tern.tla.tlc.TlcJar;

/// A run of `tern check` on models of Ceph. It checks the cases in parallel, and prints their
/// reports.
///
/// @param deadline the end of `--time`, which all cases share
public record CaseCheckRun(
    Subcommand command,
    List<Case> cases,
    Deadline deadline,
    TlcJar jar,
    TlcUse tlcUse,
    boolean accepts) {

  /// Checks the cases, and prints a line of JSON for each, in the order of the cases.
  public List<CaseReport> checkAndPrintJson() {
    return check(report -> command.print(ReportJson.line(report)));
  }

  /// Checks the cases, and prints a row for each, in the order of the cases. Then prints the
  /// summary, and suggests a command that shows a violation.
  public List<CaseReport> checkAndPrintTable(Paper paper) {
    var table = new ReportTable(cases);
    var reports = check(report -> command.print(table.next(report)));
    command.print(ReportText.of(reports, paper, command.detail()));
    reports.stream()
        .filter(report -> !report.violations().isEmpty())
        .min(Comparator.comparing(report -> !hasUnknownViolation(report)))
        .ifPresent(this::suggestCounterexample);
    return reports;
  }

  /// Says what to do about the cases in which spec and kernel agree, but differ from the manifest.
  public void adviseOnChanges(List<CaseReport> reports, boolean accepts, Paper paper) {
    var changed = reports.stream().filter(CaseReport::onlyGraphChanged).toList();
    var sentences = new ArrayList<String>();
    if (!changed.isEmpty() && !accepts) {
      var sides =
          changed.stream().allMatch(CaseReport::equal)
              ? "spec and kernel agree"
              : "not all were compared with TLC";
      sentences.add(
          "In %s, only counts or hashes differ from the manifest, and %s. If you meant to change the protocol, run this command again with --accept."
              .formatted(Text.count(changed.size(), "case"), sides));
    }
    var refused =
        reports.stream()
            .filter(it -> it.verdict() == CaseVerdict.DIFFERENT && !it.onlyGraphChanged())
            .filter(it -> it.work().expected() != null && (it.equal() || it.spec() == null))
            .map(it -> it.work().toString())
            .toList();
    if (!refused.isEmpty()) {
      sentences.add(
          "The violations or goals of %s have changed, so the change may have broken the protocol, and --accept does not take it. If you meant that, first edit \"violations\" or \"reaches\" in spec/models/manifest.json."
              .formatted(String.join(", ", refused)));
    }
    sentences.forEach(it -> command.print(Paper.wrap(it, paper.width(), 2)));
  }

  /// Checks the cases, and passes on each report as [Checker#check] does.
  private List<CaseReport> check(Consumer<CaseReport> inOrder) {
    List<CaseReport> reports;
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    try (var progress = new StatusLine()) {
      var checker = new Checker(jar, tlcUse, accepts, Subcommand.CORES, memory, deadline, progress);
      reports = checker.check(cases, inOrder);
    }
    if (tlcUse instanceof TlcUse.Cached(var cache, _)) {
      cache.problem().ifPresent(problem -> command.note(Plain.of(problem)));
    }
    return reports;
  }

  private void suggestCounterexample(CaseReport report) {
    var model = report.work().head().words();
    var unknownFirst =
        report.violations().stream()
            .sorted(Comparator.comparing(it -> report.known(it).isPresent()))
            .toList();
    if (Browser.isTerminal()) {
      CounterexamplePage.command(model, unknownFirst, report.work().properties().invariantNames())
          .ifPresent(it -> PageHint.print(it, command.out()));
    } else {
      // The report has already drawn the violation of an invariant of the model's file.
      CounterexamplePage.search(model, unknownFirst, /* own= */ List.of())
          .map(PageHint::diagram)
          .ifPresent(command::print);
    }
  }

  private static boolean hasUnknownViolation(CaseReport report) {
    return report.violations().stream().anyMatch(it -> report.known(it).isEmpty());
  }

  /// Returns the judgement of all cases together.
  public static Judgement judgement(List<CaseReport> reports) {
    var all =
        reports.stream().map(CaseReport::judgement).reduce(Judgement.passed(), Judgement::and);
    var limit =
        "%s of %s cases ran out of time; raise the limit with --time, or name fewer models"
            .formatted(all.doubts().size(), reports.size());
    return all.doubts().isEmpty() ? all : all.with(List.of(Warning.unfinished(limit)));
  }
}
