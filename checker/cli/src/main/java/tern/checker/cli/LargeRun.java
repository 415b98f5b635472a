package tern.checker.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tern.checker.ceph.CephBinding;
import tern.checker.engine.fuzz.Plan;
import tern.checker.findings.Findings;
import tern.checker.fuzz.EventLog;
import tern.checker.large.LargeFuzz;
import tern.checker.large.LargeTrace;
import tern.harness.Paper;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.OutputFile;
import tern.tla.trace.NdjsonTrace;
import tools.jackson.databind.node.ObjectNode;

/// A run of `fuzz` on a generated cluster, and its report.
final class LargeRun {
  private final CephBinding chosen;
  private final FuzzOptions options;
  private final Plan plan;
  private final Cluster initial;
  private final LargeFuzz fuzz;
  private final PrintWriter out;

  LargeRun(CephBinding chosen, FuzzOptions options, int checkEvery, PrintWriter out) {
    this.chosen = chosen;
    this.options = options;
    this.out = out;
    this.plan = options.plan(1, LargeFuzz.STEPS);
    this.initial = Cluster.initial(chosen.model());
    this.fuzz = new LargeFuzz(chosen.model(), initial, plan, checkEvery);
  }

  /// Fuzzes and reports; returns whether something was found.
  boolean run(PrintWriter err) {
    (options.json() ? err : out).println(FuzzRun.heading(chosen, plan));
    try (var meter = new FuzzMeter(fuzz::events, err)) {
      fuzz.run(() -> {
        meter.show(() -> fuzz.violations().size() + " found");
        return options.untilFirst() && !fuzz.violations().isEmpty();
      });
    }
    fuzz.checkWhole();
    var json = FuzzRun.json(chosen, plan).put("events", fuzz.events()).put("walks", fuzz.walks());
    var violations = json.putArray("violations");
    var lines = new ArrayList<>(List.of(fuzz.violations().isEmpty() ? "Nothing found." : ""));
    fuzz.violations().entrySet().stream()
        .limit(options.untilFirst() ? 1 : Long.MAX_VALUE)
        .forEach(it -> report(it.getKey(), it.getValue(), violations.addObject(), lines));
    lines.add("%,d events in %,d walks".formatted(fuzz.events(), fuzz.walks()));
    out.println(options.json() ? json : String.join("\n", lines));
    return !violations.isEmpty();
  }

  private void report(String name, List<Event> walk, ObjectNode json, List<String> lines) {
    var trace = new LargeTrace(chosen.model(), initial, name, walk);
    trace.reduce();
    var repair = trace.repair(Findings.of(ModelOptions.spec()).all());
    json.put("property", name)
        .put("repair", repair.orElse(null))
        .put("steps", trace.events().size());
    json.putArray("trace").addAll(NdjsonTrace.steps(EventLog.stateless(trace.events())));
    lines.add("✗ %s: %,d steps (from %,d)".formatted(name, trace.events().size(), walk.size()));
    repair.ifPresent(it -> lines.add("  removed by: " + it));
    var output = options.output();
    if (output.isPresent()) {
      var file =
          output.get().resolve(FuzzOptions.fileName(String.valueOf(chosen.head().model()), name));
      OutputFile.write(Path.of(file + ".ndjson"), EventLog.text(chosen.head(), trace.events()));
      OutputFile.write(Path.of(file + ".txt"), trace.diagram(_ -> repair, Paper.PLAIN));
      json.put("file", file + ".ndjson");
      lines.add("  " + file + ".ndjson");
    } else if (!options.json()) {
      new FormatOptions().print(paper -> trace.diagram(_ -> repair, paper), out);
    }
  }

  /// The longest walk as a trace.
  String log() {
    return EventLog.text(chosen.head(), fuzz.longest());
  }
}
