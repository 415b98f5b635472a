package tern.cli.ceph;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;
import tern.binding.Detail;
import tern.binding.GoalSearch;
import tern.binding.Installation;
import tern.binding.report.TraceConclusion;
import tern.ceph.CephBinding;
import tern.ceph.CephTrace;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings.Need;
import tern.ceph.findings.ReplayedFinding;
import tern.cli.command.ModelOptions;
import tern.engine.explore.Limits;
import tern.engine.report.Paper;
import tern.lab.report.FindingsText;
import tern.support.OutputFile;
import tern.support.UserError;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// The traces of the findings: replays the stored ones, and searches for new ones.
final class FindingTraces {
  private FindingTraces() {}

  /// Returns the model on which a finding occurs.
  static CephBinding model(Finding finding) {
    return new ModelOptions().choose(finding.model(), finding.head());
  }

  /// Replays the stored trace of a finding on its [#model].
  static ReplayedFinding replay(Finding finding, CephBinding model) {
    return ReplayedFinding.read(directory(), finding, model.model());
  }

  /// Whether a search confirms that a repair is necessary: with only that repair and its successors
  /// switched off, the shortest violation has the length that `need` claims.
  static boolean isConfirmedBySearch(Need need) {
    var repairs = need.otherRepairs();
    var head =
        new TraceHeader(need.model(), "seed", repairs, TraceHeader.UNKNOWN.set(), need.property());
    var found = shortestTrace(new ModelOptions().choose(need.model(), head), need.situation());
    return found.stream().anyMatch(trace -> trace.moves().size() == need.steps());
  }

  /// Throws a [UserError] if [#regenerate] could not write the files of a finding.
  static void requireWritable(Finding finding) {
    if (finding.shortest()) {
      OutputFile.check(ReplayedFinding.trace(directory(), finding));
    }
    OutputFile.check(ReplayedFinding.text(directory(), finding));
  }

  /// Writes the diagram of a finding. Unless its trace is marked as not the shortest, also searches
  /// for that trace again and stores it.
  static ReplayedFinding regenerate(Finding finding) {
    var model = model(finding);
    var trace =
        finding.shortest()
            ? shortestTrace(model, finding.situation()).orElseThrow(() -> unreachable(finding))
            : replay(finding, model).behaviour();
    var replayed = ReplayedFinding.of(finding, trace, model.model());
    var files = new TreeMap<Path, String>();
    files.put(
        ReplayedFinding.text(directory(), finding),
        fullView(model, replayed).diagram(Paper.PLAIN, Detail.FULL));
    if (finding.shortest()) {
      files.put(
          ReplayedFinding.trace(directory(), finding),
          NdjsonTrace.write(finding.head(), trace, /* withStates= */ false));
    }
    OutputFile.write(files);
    return replayed;
  }

  /// Explains the trace of a finding, with the finding's evidence and notes.
  static CephTrace fullView(CephBinding model, ReplayedFinding replayed) {
    var finding = replayed.finding();
    var behaviour = replayed.behaviour();
    TraceConclusions.Repairs repairs =
        violated ->
            Optional.of(finding.repair().toString())
                .filter(_ -> violated.equals(finding.property()) && finding.together().isEmpty());
    var ending = TraceConclusions.of(model.model(), behaviour, repairs, finding.consequence());
    var explained =
        model.explainer().explain(behaviour, ending.with(FindingsText.notes(finding))).explained();
    var legend = new ArrayList<>(FindingsText.evidence(finding));
    legend.add("");
    legend.addAll(explained.legend());
    return new CephTrace(explained.withLegend(legend));
  }

  /// Explains the trace of a finding, with only the finding's summary.
  static CephTrace briefView(CephBinding model, ReplayedFinding replayed) {
    var ending = fullView(model, replayed).explained().ending();
    var summary = FindingsText.summary(replayed.finding());
    return model
        .explainer()
        .explain(
            replayed.behaviour(),
            new TraceConclusion(ending.bad(), ending.headline()).with(summary));
  }

  private static Optional<ValuePath> shortestTrace(CephBinding model, String predicate) {
    return GoalSearch.find(model.name(), model.system(), model.situation(predicate), Limits.NONE)
        .path()
        .map(model::behaviour);
  }

  private static UserError unreachable(Finding finding) {
    return new UserError(
        "%s: %s is not reachable in %s"
            .formatted(finding.name(), finding.situation(), finding.model()));
  }

  private static Path directory() {
    return Installation.spec().resolve("findings");
  }
}
