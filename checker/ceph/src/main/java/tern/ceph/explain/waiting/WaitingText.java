package tern.ceph.explain.waiting;

import java.util.List;
import tern.ceph.explain.waiting.WaitingReport.Ending;
import tern.ceph.explain.waiting.WaitingReport.OfActivity;
import tern.ceph.explain.waiting.WaitingReport.OfRank;
import tern.ceph.explain.waiting.WaitingReport.OfWait;
import tern.ceph.explain.waiting.WaitingReport.Since;
import tern.ceph.explain.waiting.WaitingReport.Verdict;
import tern.engine.report.Paper;
import tern.engine.report.Paper.Ink;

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
    report.ranks().forEach(text::printRank);
    text.print(summary(report), Ink.BOLD, 0);
    return text.out.toString();
  }

  private static String summary(WaitingReport report) {
    var waits =
        report.ranks().stream()
            .flatMap(rank -> rank.activities().stream())
            .flatMap(activity -> activity.waits().stream())
            .toList();
    long undecided =
        waits.stream().filter(it -> it.ending().verdict() == Verdict.UNDECIDED).count();
    long never =
        waits.stream().filter(it -> it.ending().verdict() != Verdict.CAN_END).count() - undecided;
    if (waits.isEmpty()) {
      return "Nothing is waiting.";
    }
    if (undecided > 0) {
      return "%s of %s waits can never end, and %s could not be decided."
          .formatted(never, waits.size(), undecided);
    }
    return never == 0
        ? "Every wait can end."
        : "%s of %s waits can never end.".formatted(never, waits.size());
  }

  private void printRank(OfRank rank) {
    var name = "r%s, %s".formatted(rank.rank(), rank.standing());
    print(rank.activities().isEmpty() ? name + ": no waits" : name, Ink.NORMAL, 0);
    rank.activities().forEach(this::printActivity);
  }

  private void printActivity(OfActivity activity) {
    var phase = activity.phase().isEmpty() ? "" : ", " + activity.phase();
    print(
        "  %s%s, since %s, waits for".formatted(activity.label(), phase, activity.since().cited()),
        Ink.NORMAL,
        4);
    activity.waits().forEach(wait -> printWait(activity, wait));
  }

  private void printWait(OfActivity activity, OfWait wait) {
    print("    " + wait.what() + since(activity.since(), wait.since()), Ink.MESSAGE, 6);
    wait.chain().forEach(link -> print("      ← " + link, Ink.NORMAL, 8));
    printEnding(wait.ending());
    wait.others()
        .forEach(other ->
            print("      ▷ or %s: %s".formatted(other.event(), other.text()), Ink.FAINT, 8));
  }

  private static String since(Since phase, Since wait) {
    return phase.step() == wait.step() ? "" : ", since " + wait.cited();
  }

  private void printEnding(Ending ending) {
    switch (ending.verdict()) {
      case CAN_END ->
          print("      ▶ %s: %s".formatted(ending.event(), ending.text()), Ink.NORMAL, 8);
      case STUCK, DEADLOCK, ABORT -> print("      ✗ " + ending.text(), Ink.BAD, 8);
      case UNDECIDED -> print("      ? " + ending.text(), Ink.NORMAL, 8);
    }
  }

  private void print(String text, Ink ink, int hang) {
    List<String> lines = Paper.wrap(text, paper.width(), hang);
    lines.forEach(line -> out.append(paper.dress(line, ink)).append('\n'));
  }
}
