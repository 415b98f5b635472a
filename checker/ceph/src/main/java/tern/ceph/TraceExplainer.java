package tern.ceph;

import java.util.List;
import java.util.Set;
import tern.binding.report.TraceConclusion;
import tern.ceph.explain.DiffStory;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.trace.format.ExplainedTrace;
import tern.ceph.trace.format.Legend;
import tern.engine.diff.Change;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Turns the behaviours of one model into traces for display, each with a legend and a conclusion.
public record TraceExplainer(CephBinding ceph) {
  /// Explains a behaviour, and ends with the given conclusion.
  public CephTrace explain(ValuePath behaviour, TraceConclusion conclusion) {
    var head = headWithAllRepairs();
    var legend = Legend.of(head, ceph.file().purpose().replace('\n', ' '), behaviour);
    var cautioned = ExplainedTrace.cautioned(ceph.head(), conclusion);
    return new CephTrace(
        new ExplainedTrace(
            head,
            ceph.config(),
            ceph.file().properties().invariantModules(),
            behaviour,
            legend,
            cautioned));
  }

  /// Explains a behaviour, and concludes with its violation, or with `headline` if there is no
  /// violation. The lines in `notes` come last.
  CephTrace explainViolation(ValuePath behaviour, String headline, List<String> notes) {
    ceph.own().requireEvaluable(behaviour);
    var conclusion =
        TraceConclusions.of(
            ceph.model(), ceph.own().properties(), behaviour, ceph.repairs(behaviour), headline);
    return explain(behaviour, conclusion.with(notes));
  }

  /// Explains the steps of a trace that the kernel has replayed, and how the replay ended.
  CephTrace explainReplay(Trace trace, TraceReplay.Outcome outcome) {
    var behaviour = outcome.behaviour().withoutStuttering();
    if (outcome instanceof TraceReplay.Divergence divergence) {
      return explain(behaviour, TraceConclusion.of(trace, divergence));
    }
    var conclusion = ceph.conclusion(behaviour, /* unfair= */ Set.of());
    List<String> reported = conclusion.bad() ? List.of() : trace.head().unconfirmedEnding();
    return explainWithUnchecked(behaviour, conclusion.with(reported));
  }

  /// Like [#explain], but also names the properties of the model's file that were left out.
  CephTrace explainWithUnchecked(ValuePath behaviour, TraceConclusion conclusion) {
    var skipped =
        ceph.file().properties().all().stream()
            .filter(it -> !ceph.own().names().contains(it.name()))
            .map(it ->
                it.invariant()
                    ? it.name() + " was not checked."
                    : it.name() + " was not evaluated: only tern check can do that.");
    return explain(behaviour, conclusion.with(skipped.toList()));
  }

  /// Explains the example of one difference between this model and the model `after`.
  ///
  /// @param labels the names of the two protocols
  CephTrace explainChange(Change<Cluster, Event> change, CephBinding after, List<String> labels) {
    var story = new DiffStory(ceph.model(), after.model(), labels.getFirst(), labels.getLast());
    var explainer = change.kind() == Change.Kind.NEW ? after.explainer() : this;
    return explainer.explain(story.behaviour(change), story.ending(change));
  }

  /// Returns the header for an explained trace. It lists every repair in force, including those
  /// that the model file sets.
  private TraceHeader headWithAllRepairs() {
    var head = ceph.head();
    var inForce = EnabledRepairs.of(ceph.model());
    var protocol = Protocol.of(inForce);
    var repairs =
        protocol == Protocol.SOUND
            ? List.<String>of()
            : inForce.repairs().stream().map(Repair::toString).toList();
    return new TraceHeader(head.model(), protocol.toString(), repairs, head.set(), head.violates());
  }
}
