package tern.ceph.findings;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.kernel.session.Flushing;

/// Takes the steps of a finding's trace in a model with more repairs. The repair `FlushCapNotices`
/// adds flushes, and if the trace lacks them, each is answered as early as possible. The repair
/// `InviteClient` adds invitations and their answers, which are handled as late as possible.
public final class RepairedRun {
  private final Model model;
  private Cluster before;
  private Cluster state;

  private RepairedRun(Model model) {
    this.model = model;
    this.before = Cluster.initial(model);
    this.state = before;
  }

  /// Whether those steps of a finding's trace that `model` allows lead to the finding's violation.
  public static boolean violates(Model model, Finding finding, List<Event> trace) {
    boolean hasFlushes = finding.head().repairs().contains(Repair.FlushCapNotices.toString());
    var run = new RepairedRun(model);
    var original =
        new RepairedRun(
            model.repairedBy(TreeSet.ofAll(finding.head().repairs()).map(Repair::valueOf)));
    for (var event : trace) {
      run.skipAddedCalls(event, original.state);
      if (!run.take(event) && event instanceof Event.ReconnectTick(var r, var c)) {
        var _ = run.take(new Event.HandleClientReconnect(r, c)); // an invited client is not silent
      }
      var _ = original.take(event);
      if (!hasFlushes) {
        run.answerFlushes();
      }
    }
    var violation = KernelViolation.named(finding.property()).orElseThrow();
    while (!violation.isIn(model, run.before, run.state)) {
      if (!run.takeSessionStep()) {
        return false;
      }
    }
    return true;
  }

  /// Handles the messages about a session that precede the message which `event` receives in the
  /// state `original`.
  private void skipAddedCalls(Event event, Cluster original) {
    if (event instanceof Event.Listening at) {
      var wanted = Calls.line(original.calls(), at.c(), at.r()).down();
      skip(
          new Event.ClientHandleSession(at.c(), at.r()), wanted, () -> line(at.c(), at.r()).down());
    } else if (event instanceof Event.Hearing at) {
      var wanted = Calls.line(original.calls(), at.c(), at.r()).up();
      skip(new Event.HandleClientSession(at.r(), at.c()), wanted, () -> line(at.c(), at.r()).up());
    }
  }

  private void skip(Event receive, Vector<Call> wanted, Supplier<Vector<Call>> channel) {
    var type = wanted.headOption().map(Call::getClass);
    boolean moved = true;
    while (moved && !channel.get().headOption().map(Call::getClass).equals(type)) {
      moved = take(receive);
    }
  }

  /// Takes a step that receives a message about a session, and returns whether there is one.
  private boolean takeSessionStep() {
    return state
        .enabled(model)
        .filter(it ->
            it instanceof Event.ClientHandleSession || it instanceof Event.HandleClientSession)
        .exists(this::take);
  }

  private Calls.Line line(Client c, Rank r) {
    return Calls.line(state.calls(), c, r);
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
        var line = line(c, r);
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
