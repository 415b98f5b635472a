package tern.ceph.explain;

import java.util.ArrayList;
import java.util.List;
import tern.binding.report.TraceConclusion;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.TraceDescription;
import tern.checker.engine.Path;
import tern.engine.diff.Change;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// Explains the example trace of a difference between two protocols.
///
/// @param left the model under the protocol before the change
/// @param right the model under the protocol after the change
/// @param leftName the name of the protocol before the change
/// @param rightName the name of the protocol after the change
public record DiffStory(Model left, Model right, String leftName, String rightName) {

  /// Returns the example trace of a change. Its last step is the one on which the two protocols
  /// differ.
  public ValuePath behaviour(Change<Cluster, Event> change) {
    return new KernelMachine(left).behaviour(change.path());
  }

  /// Returns the conclusion of the example trace. It states the trace's violation, if any, and what
  /// the last step does under the other of the two compared protocols.
  public TraceConclusion ending(Change<Cluster, Event> change) {
    int step = change.path().length();
    var under = change.kind() == Change.Kind.NEW ? rightName : leftName;
    var model = change.kind() == Change.Kind.NEW ? right : left;
    var ending =
        TraceConclusions.of(
            model,
            behaviour(change),
            TraceConclusions.Repairs.NONE,
            "The trace ends with step %s under %s.".formatted(step, under));
    return ending.with(otherwise(change));
  }

  private List<String> otherwise(Change<Cluster, Event> change) {
    return switch (change.kind()) {
      case OTHER -> instead(change);
      case GONE -> List.of(notPossible(change, right, rightName));
      case NEW -> List.of(notPossible(change, left, leftName));
    };
  }

  private String notPossible(Change<Cluster, Event> change, Model model, String name) {
    var event = change.path().steps().getLast().event();
    return switch (before(change).last().apply(model, event)) {
      case Outcome.Disabled(var guard) ->
          "Under %s this step is not enabled: %s does not hold.".formatted(name, guard);
      case Outcome.Happened _ ->
          throw new IllegalStateException(event + " is unexpectedly enabled");
    };
  }

  private static Path<Cluster, Event> before(Change<Cluster, Event> change) {
    var steps = change.path().steps();
    return new Path<>(change.path().initial(), steps.subList(0, steps.size() - 1));
  }

  /// Describes what the last step of a change's example trace does under the protocol after the
  /// change (`right`).
  private List<String> instead(Change<Cluster, Event> change) {
    var other = before(change).then(List.of(change.instead().orElseThrow()));
    var behaviour = new KernelMachine(right).behaviour(other);
    var lines = new ArrayList<String>();
    lines.add("Under %s, step %s instead:".formatted(rightName, other.length()));
    var described = TraceDescription.of(behaviour).steps().getLast();
    described
        .changes()
        .forEach(what -> lines.add("  " + (what.startsWith("✗") ? "" : "• ") + what));
    described.sent().forEach(what -> lines.add("  ▶ " + what));
    return lines;
  }
}
