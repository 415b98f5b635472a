package tern.checker.ceph.waiting;

import java.util.List;
import tern.checker.ceph.waiting.WaitingReport.Ending;
import tern.checker.ceph.waiting.WaitingReport.OfRank;
import tern.checker.ceph.waiting.WaitingReport.OfTask;
import tern.checker.ceph.waiting.WaitingReport.OfWait;
import tern.checker.ceph.waiting.WaitingReport.Since;
import tern.checker.ceph.waiting.WaitingReport.Verdict;
import tern.harness.Paper;
import tern.harness.Paper.Ink;

/// Formats a [WaitingReport] as text for a terminal.
public final class WaitingText {
  private final Paper paper;
  private final StringBuilder out = new StringBuilder();

  private WaitingText(Paper paper) {
    this.paper = paper;
  }

  /// Returns the report as text, with the line width and colours of `paper`.
  public static String of(WaitingReport report, Paper paper) {
    var text = new WaitingText(paper);
    text.print("Waits after " + report.after() + ":", Ink.BOLD, 0);
    report
        .died()
        .forEach(death ->
            text.print(
                "%s has failed the assertion %s, which ends the trace. This report treats %s as crashed."
                    .formatted(death.who(), death.assertion(), death.who()),
                Ink.BAD,
                0));
    report.ranks().forEach(text::rank);
    text.print(summary(report), Ink.BOLD, 0);
    return text.out.toString();
  }

  private static String summary(WaitingReport report) {
    var waits =
        report.ranks().stream()
            .flatMap(rank -> rank.tasks().stream())
            .flatMap(task -> task.waits().stream())
            .toList();
    long open = waits.stream().filter(it -> it.ending().verdict() == Verdict.UNDECIDED).count();
    long never =
        waits.stream().filter(it -> it.ending().verdict() != Verdict.SOMEBODY).count() - open;
    if (waits.isEmpty()) {
      return "Nothing is waiting.";
    }
    if (open > 0) {
      return "%s of %s waits can never end, and %s could not be decided."
          .formatted(never, waits.size(), open);
    }
    return never == 0
        ? "Every wait can end."
        : "%s of %s waits can never end.".formatted(never, waits.size());
  }

  private void rank(OfRank rank) {
    var name = "r%s, %s".formatted(rank.rank(), rank.standing());
    print(rank.tasks().isEmpty() ? name + ": no waits" : name, Ink.NORMAL, 0);
    rank.tasks().forEach(this::task);
  }

  private void task(OfTask task) {
    var phase = task.phase().isEmpty() ? "" : ", " + task.phase();
    print(
        "  %s%s, since %s, waits for".formatted(task.label(), phase, task.since().cited()),
        Ink.NORMAL,
        4);
    task.waits().forEach(missing -> missing(task, missing));
  }

  private void missing(OfTask task, OfWait missing) {
    print("    " + missing.what() + since(task.since(), missing.since()), Ink.MESSAGE, 6);
    missing.chain().forEach(link -> print("      ← " + link, Ink.NORMAL, 8));
    ending(missing.ending());
    missing
        .others()
        .forEach(other ->
            print("      ▷ or %s: %s".formatted(other.event(), other.text()), Ink.FAINT, 8));
  }

  private static String since(Since phase, Since missing) {
    return phase.step() == missing.step() ? "" : ", since " + missing.cited();
  }

  private void ending(Ending ending) {
    switch (ending.verdict()) {
      case SOMEBODY ->
          print("      ▶ %s: %s".formatted(ending.event(), ending.text()), Ink.NORMAL, 8);
      case NOBODY, DEADLOCK, ABORT -> print("      ✗ " + ending.text(), Ink.BAD, 8);
      case UNDECIDED -> print("      ? " + ending.text(), Ink.NORMAL, 8);
    }
  }

  private void print(String text, Ink ink, int hang) {
    List<String> lines = Paper.wrap(text, paper.width(), hang);
    lines.forEach(line -> out.append(paper.dress(line, ink)).append('\n'));
  }
}
