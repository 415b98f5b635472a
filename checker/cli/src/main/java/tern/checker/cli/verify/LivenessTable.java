package tern.checker.cli.verify;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import tern.checker.binding.CommandResult;
import tern.checker.binding.report.ResultJson;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.CephLiveness;
import tern.checker.ceph.liveness.FairSource;
import tern.checker.ceph.liveness.LivenessReport;
import tern.checker.cli.html.PageHint;
import tern.engine.warn.Judgement;
import tern.tla.UserError;
import tern.tla.support.FoundSoFar;

/// The report of `tern liveness` on several of Ceph's models, with a line for each.
///
/// @param without the kinds of step that are not weakly fair
/// @param json whether each line is a JSON object rather than a row of a table
/// @param note prints a line on standard error
record LivenessTable(
    List<FairSource> without, boolean json, PrintWriter out, Consumer<String> note) {
  /// Checks the models in turn, and returns their joint judgement. If `checker` throws, as it does
  /// when time runs out, the earlier models are still reported, and a violation among them decides
  /// the result.
  Judgement check(List<CephBinding> models, Function<CephBinding, CephLiveness> checker) {
    var all = Judgement.decided(/* isViolated= */ false);
    var reports = new ArrayList<LivenessReport>();
    var violating = new ArrayList<CephBinding>();
    var found = new FoundSoFar();
    try {
      for (var model : models) {
        var result = checker.apply(model);
        var report = result.report();
        all = all.and(result.judgement());
        reports.add(report);
        if (json) {
          print(List.of(ResultJson.addVerdict(result.json(), result.judgement()).toString()));
        } else if (!report.holds()) {
          found.add(CommandResult.text(report.lines()));
          violating.add(model);
        }
      }
    } catch (UserError e) {
      if (!all.isViolated()) {
        throw e;
      }
      note.accept(String.valueOf(e.getMessage()));
    } finally {
      if (!json && !reports.isEmpty()) {
        print(LivenessReport.table(reports));
        violating.stream().findFirst().ifPresent(this::suggestPage);
      }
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
