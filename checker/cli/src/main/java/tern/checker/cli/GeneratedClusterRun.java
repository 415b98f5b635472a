package tern.checker.cli;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.CephBinding;
import tern.checker.findings.Findings;
import tern.checker.fuzz.EventLog;
import tern.checker.large.LargeFuzz;
import tern.checker.large.LargeTrace;
import tern.kernel.cluster.Cluster;
import tern.tla.OutputFile;
import tern.tla.trace.NdjsonTrace;

/// A run of `tern fuzz --ranks`, which fuzzes a large generated cluster instead of a model.
///
/// @param checkEvery the number of steps that a rank (a metadata server) takes between two checks
///   of the invariants
record GeneratedClusterRun(CephBinding ceph, int checkEvery, FuzzCommand command) {
  /// Runs the fuzzer and prints its report. Returns whether a violation was found.
  ///
  /// @param log the file to which the steps of the longest random walk are written, or null
  boolean run(@Nullable Path log) {
    var plan = command.options.plan(1, LargeFuzz.STEPS);
    var initial = Cluster.initial(ceph.model());
    var fuzz = new LargeFuzz(ceph.model(), initial, plan, checkEvery);
    var report = new FuzzReport(ceph, plan, command, fuzz::events);
    fuzz.run(() -> {
      report.show(() -> fuzz.violations().size() + " found");
      return command.options.untilFirst() && !fuzz.violations().isEmpty();
    });
    report.stopClock();
    fuzz.checkWhole();
    fuzz.violations().entrySet().stream()
        .limit(command.options.untilFirst() ? 1 : Long.MAX_VALUE)
        .forEach(it ->
            add(
                it.getKey(),
                new LargeTrace(ceph.model(), initial, it.getKey(), it.getValue()),
                report));
    boolean found = report.finish(fuzz.walks(), "", List.of());
    if (log != null) {
      OutputFile.write(log, EventLog.text(ceph.head(), fuzz.longest()));
    }
    return found;
  }

  private void add(String name, LargeTrace trace, FuzzReport report) {
    var walked = "(shrunk from %,d)".formatted(trace.events().size());
    trace.reduce();
    var events = trace.events();
    var repair = trace.repair(Findings.of(ModelOptions.spec()).all());
    var stem = FuzzOptions.fileName(String.valueOf(ceph.head().model()), name);
    var file =
        report.publish(
            stem,
            paper -> trace.diagram(_ -> repair, paper),
            ".ndjson",
            () -> EventLog.text(ceph.head(), events));
    report.add(
        name,
        repair.orElse(""),
        events.size(),
        walked,
        file,
        () -> NdjsonTrace.steps(EventLog.stateless(events)));
  }
}
