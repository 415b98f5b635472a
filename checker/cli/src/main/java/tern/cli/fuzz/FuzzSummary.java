package tern.cli.fuzz;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tern.binding.FuzzTarget;
import tern.ceph.CephBinding;
import tern.ceph.model.claims.Bounds;
import tern.checker.value.SpecState;
import tern.cli.command.FuzzTask;
import tern.engine.fuzz.UnrepeatedViolation;
import tern.engine.run.FuzzFinding;
import tern.engine.run.FuzzOutcome;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.Fault;
import tools.jackson.databind.node.ObjectNode;

/// The end of the report of a [FuzzRun]: its violations with their failing parts, its counts, and
/// what it has left out.
record FuzzSummary(
    FuzzTask task, FuzzTarget target, FuzzOutcome<Object, Object> outcome, FuzzReport report) {
  /// A finding whose trace has been printed or saved.
  ///
  /// @param length the number of steps in the trace
  /// @param steps returns the steps for the JSON
  record Shown(
      FuzzFinding<Object, Object> finding,
      int length,
      Supplier<List<ObjectNode>> steps,
      Optional<Path> file) {}

  /// Prints the summary.
  ///
  /// @param stopsAtFirst whether the run was to stop at its first violation
  void print(List<Shown> shown, boolean stopsAtFirst) {
    shown.stream()
        .sorted(Comparator.comparing(it -> it.finding().shrunk(), target.order()))
        .forEach(this::add);
    outcome.unrepeated().forEach(this::addUnrepeated);
    if (task.binding() instanceof CephBinding ceph) {
      establish(ceph);
    }
    var statistics = outcome.statistics();
    var fields = FuzzReport.fields();
    task.faults().stream().map(Fault::toString).forEach(fields.putArray("network")::add);
    outcome.notes().forEach(fields.putArray("corpusNotes")::add);
    fields.put("corpus", statistics.corpus());
    var coverage = target.coverage(outcome, /* early= */ stopsAtFirst && !shown.isEmpty());
    fields.setAll(coverage.json());
    var notes = new ArrayList<>(coverage.lines());
    if (!outcome.judgement().isViolated()) {
      var unused = target.unused(outcome);
      notes.addAll(unused.lines());
      fields.setAll(unused.json());
      statistics.walks().line("--steps").ifPresent(notes::add);
      fields.put("walksCutOff", statistics.walks().cutOff());
    }
    var novel = Text.format(", %,d novel states", statistics.corpus());
    report.finish(statistics.walks().walks(), novel, notes, fields, outcome.judgement());
  }

  private void establish(CephBinding ceph) {
    var where = "at every step of these walks";
    int maxFaults = task.faults().isEmpty() ? 0 : task.maxFaults();
    outcome.seen().forEach(report::see);
    report.establish(
        ceph.established()
            .within(new Bounds(ceph.model(), task.faults(), maxFaults))
            .sampled(_ -> task.seeksViolations(), where)
            .sampledOwn(task.seeksViolations() ? ceph.own().names() : List.of(), where)
            .skipping(task.skips())
            .withVacuities(ceph.own().vacuities()));
  }

  private void add(Shown shown) {
    var found = shown.finding().shrunk();
    boolean isConfirmed = shown.finding().isConfirmed();
    var length = found.shortest() ? "shortest" : "shrunk from " + found.raw().schedule().size();
    var details =
        Text.format(
            "(%s), found at event %,d",
            isConfirmed ? length : "not confirmed", found.raw().events());
    var fields = FuzzReport.fields().put("event", found.raw().events());
    fields.put("shortest", found.shortest() && isConfirmed);
    if (isConfirmed) {
      boolean triedRepairs =
          task.binding() instanceof CephBinding ceph && !ceph.own().names().contains(found.name());
      if (task.seeksViolations() && found.cause().isEmpty() && triedRepairs) {
        details += "\n  no single repair removes it";
      }
      var part = target.failingPart(shown.finding());
      part.ifPresent(it -> fields.put("failingPart", it));
      details += part.map(it -> "\n  " + Plain.of(it)).orElse("");
    } else {
      fields.put("confirmed", false);
    }
    report.add(
        found.name(), found.cause(), shown.length(), details, shown.file(), shown.steps(), fields);
  }

  private void addUnrepeated(UnrepeatedViolation found) {
    var state = Plain.of(((SpecState) found.state()).variables().toString());
    var details =
        Text.format(
            "(no trace), found at event %,d\n  A replay of the walk gave other results. Its last state was %s",
            found.events(), state);
    var fields = FuzzReport.fields().put("event", found.events()).put("shortest", false);
    fields.put("repeatable", false).put("lastState", state);
    report.add(found.name(), "", found.steps(), details, Optional.empty(), List::of, fields);
  }
}
