package tern.checker.ceph.findings;

import java.util.ArrayList;
import java.util.List;
import tern.checker.ceph.reduce.KernelViolation;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Flushing;

/// Takes the steps of a finding's trace in a model with more repairs. The repair `FlushCapNotices`
/// adds flushes, and if the trace lacks them, each is answered as early as possible.
public final class RepairedRun {
  private final Model model;
  private Cluster before;
  private Cluster state;

  private RepairedRun(Model model) {
    this.model = model;
    this.before = Cluster.initial(model);
    this.state = before;
  }

  /// Whether `model` allows the steps of a finding's trace, and they end in its violation.
  public static boolean violates(Model model, Finding finding, List<Event> trace) {
    boolean hasFlushes = finding.head().repairs().contains(Repair.FlushCapNotices.toString());
    var run = new RepairedRun(model);
    for (var event : trace) {
      if (!run.take(event)) {
        return false;
      }
      if (!hasFlushes) {
        run.answerFlushes();
      }
    }
    return KernelViolation.named(finding.property())
        .orElseThrow()
        .isIn(model, run.before, run.state);
  }

  private boolean take(Event event) {
    if (state.apply(model, event) instanceof Cluster.Outcome.Happened(var next)) {
      before = state;
      state = next;
      return true;
    }
    return false;
  }

  private void answerFlushes() {
    for (var event : flushSteps()) {
      if (take(event)) {
        answerFlushes();
        return;
      }
    }
  }

  /// Returns the steps that receive the flush of a notice, or its answer.
  private List<Event> flushSteps() {
    var steps = new ArrayList<Event>();
    for (var c : state.clients().keySet()) {
      for (var r : state.mds().keySet()) {
        var line = Calls.line(state.calls(), c, r);
        if (Flushing.isOfNotice(line.heard())) {
          steps.add(new Event.ClientHandleSession(c, r));
        }
        if (Flushing.isOfNotice(line.up().headOption().getOrNull())) {
          steps.add(new Event.HandleClientSession(r, c));
        }
      }
    }
    return steps;
  }
}
