package tern.cli.fuzz;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.ceph.findings.Findings;
import tern.ceph.fuzz.EventLog;
import tern.ceph.fuzz.generated.LargeFuzz;
import tern.ceph.fuzz.generated.LargeTrace;
import tern.engine.text.Text;
import tern.engine.verdict.Judgement;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.support.OutputFile;
import tern.tla.trace.NdjsonTrace;
import tools.jackson.databind.node.ObjectNode;

/// A run of `tern fuzz --ranks`, which fuzzes a large generated cluster instead of a model.
///
/// @param checkEvery the number of steps that a rank (a metadata server) takes between two checks
///   of the invariants
record GeneratedClusterRun(CephBinding ceph, int checkEvery, FuzzCommand command) {
  /// Runs the fuzzer and prints its report.
  ///
  /// @param log the file to which the steps of the longest random walk are written, or null
  Judgement run(@Nullable Path log) {
    var settings = command.options.settings(/* models= */ 1, LargeFuzz.STEPS);
    var initial = Cluster.initial(ceph.model());
    var fuzz = new LargeFuzz(ceph.model(), initial, settings, checkEvery);
    var report = new FuzzReport(ceph, settings, command.output(), fuzz::events);
    var reported = new HashSet<String>();
    fuzz.run(() -> {
      publishNew(fuzz, initial, reported, report);
      report.show(() -> fuzz.violations().size() + " found");
      return command.options.untilFirst() && !fuzz.violations().isEmpty();
    });
    publishNew(fuzz, initial, reported, report);
    report.stopClock();
    fuzz.checkWhole();
    fuzz.checkLongest();
    publishNew(fuzz, initial, reported, report);
    fuzz.violations().keySet().forEach(report::see);
    report.establish(fuzz.sampled(ceph.established()));
    report.finish(fuzz.walks(), "", List.of(), FuzzReport.fields(), report.ownJudgement());
    if (log != null) {
      OutputFile.write(log, EventLog.text(ceph.head(), fuzz.longest()));
    }
    return report.ownJudgement();
  }

  /// Saves, shrinks and reports the violations whose names are not yet in `reported`.
  private void publishNew(
      LargeFuzz fuzz, Cluster initial, Set<String> reported, FuzzReport report) {
    var found =
        fuzz.violations().entrySet().stream()
            .limit(command.options.untilFirst() ? 1 : Long.MAX_VALUE)
            .filter(it -> reported.add(it.getKey()))
            .toList();
    found.forEach(
        it -> report.keepUnshrunk(it.getKey(), fileNameWords(it.getKey()), text(it.getValue())));
    found.forEach(it -> publish(it.getKey(), it.getValue(), initial, report));
  }

  private String fileNameWords(String name) {
    return ceph.head().model() + " " + name;
  }

  private ViolationFiles.TraceText text(List<Event> events) {
    return new ViolationFiles.TraceText(".ndjson", _ -> EventLog.text(ceph.head(), events));
  }

  private void publish(String name, List<Event> walk, Cluster initial, FuzzReport report) {
    var trace = new LargeTrace(ceph.model(), initial, name, walk);
    var details = Text.format("(shrunk from %,d)", trace.events().size());
    trace.reduce();
    var events = trace.events();
    var repair = trace.repair(Findings.of(Installation.spec()).all());
    Supplier<List<ObjectNode>> steps = () -> NdjsonTrace.steps(EventLog.stateless(events));
    var file =
        report.publish(
            name,
            fileNameWords(name),
            (paper, detail) -> trace.diagram(_ -> repair, paper, detail),
            text(events),
            steps);
    report.add(name, repair.orElse(""), events.size(), details, file, steps, FuzzReport.fields());
  }
}
