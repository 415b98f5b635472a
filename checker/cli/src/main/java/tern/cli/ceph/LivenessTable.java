package tern.cli.ceph;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tern.binding.CommandResult;
import tern.binding.report.ResultJson;
import tern.ceph.CephBinding;
import tern.ceph.CephLiveness;
import tern.ceph.verify.liveness.FairSource;
import tern.ceph.verify.liveness.LivenessReport;
import tern.cli.html.PageHint;
import tern.engine.verdict.Judgement;
import tern.support.FoundSoFar;

/// The report of `tern liveness` on several of Ceph's models, with a line for each.
///
/// @param without the kinds of step that are not weakly fair
/// @param json whether each line is a JSON object rather than a row of a table
public record LivenessTable(List<FairSource> without, boolean json, PrintWriter out) {
  /// Checks the models in turn, and returns their joint judgement. A model that a limit has left
  /// undecided gets a line below the table.
  public Judgement check(List<CephBinding> models, Function<CephBinding, CommandResult> checker) {
    var all = Judgement.passed();
    var reports = new ArrayList<LivenessReport>();
    var violating = new ArrayList<CephBinding>();
    var unfinished = new ArrayList<String>();
    var found = new FoundSoFar();
    try {
      for (var model : models) {
        var result = checker.apply(model);
        all = all.and(result.judgement());
        if (json) {
          print(List.of(ResultJson.addVerdict(result.json(), result.judgement()).toString()));
        } else if (result instanceof CephLiveness(_, var report, _)) {
          reports.add(report);
          if (!report.holds()) {
            found.add(CommandResult.text(report.lines()));
            violating.add(model);
          }
        } else {
          unfinished.addAll(result.judgement().lines());
        }
      }
    } finally { // a later model may be invalid
      if (!reports.isEmpty()) {
        print(LivenessReport.table(reports));
      }
      print(unfinished);
      violating.stream().findFirst().ifPresent(this::suggestPage);
    }
    return all;
  }

  private void suggestPage(CephBinding model) {
    var options = without.stream().map(source -> " --without " + source).collect(joining());
    PageHint.print("liveness " + model.arguments() + options + " --format html", out);
  }

  private void print(List<String> lines) {
    lines.forEach(out::println);
    out.flush();
  }
}
