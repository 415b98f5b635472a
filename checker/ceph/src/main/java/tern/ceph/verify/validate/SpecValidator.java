package tern.ceph.verify.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.EventCodec;
import tern.ceph.trace.describe.Actions;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.log.RejectedLine;
import tern.tla.tlc.SpecService;

/// Checks with TLC that the spec allows a sequence of the kernel's steps.
public final class SpecValidator {
  /// The maximum number of steps in a trace that is checked against the spec.
  public static final int MAX_STEPS = 100_000;

  private static final int BATCH = 256;

  private SpecValidator() {}

  /// Returns the first step for which the spec has no transition with the same action and the same
  /// next state, if any.
  public static Optional<RejectedLine> run(
      SpecService spec, Model model, List<Validator.Taken> steps) {
    var events = new EventCodec();
    var cluster = Cluster.initial(model);
    if (!spec.initialStates().contains(new ClusterCodec().encode(cluster))) {
      return Optional.of(
          new RejectedLine(
              /* line= */ 1,
              /* step= */ 0,
              "the kernel's initial state is not an initial state of the spec",
              List.of(),
              List.of()));
    }
    for (int first = 0; first < steps.size(); first += BATCH) {
      var batch = steps.subList(first, Math.min(steps.size(), first + BATCH));
      var codec = ClusterCodec.remembering();
      var states = new ArrayList<>(List.of(codec.encode(cluster)));
      for (var step : batch) {
        cluster = ((Cluster.Outcome.Happened) cluster.apply(model, step.event())).next();
        states.add(codec.encode(cluster));
      }
      var allowed = spec.expand(states.subList(0, batch.size()));
      for (int i = 0; i < batch.size(); i++) {
        var taken = new TraceStep(events.encode(batch.get(i).event()), states.get(i + 1));
        if (!allowed.get(i).contains(taken)) {
          return Optional.of(mismatch(batch.get(i).line(), first + i + 1, taken, allowed.get(i)));
        }
      }
    }
    return Optional.empty();
  }

  private static RejectedLine mismatch(
      int line, int step, TraceStep taken, List<TraceStep> allowed) {
    return new RejectedLine(
        line,
        step,
        Actions.text(taken.action()) + " is allowed by the kernel, but not by the spec",
        allowed.stream().map(it -> Actions.text(it.action())).distinct().toList(),
        allowed.stream()
            .filter(it -> it.action().equals(taken.action()))
            .findFirst()
            .map(it -> Diff.between(taken.state(), it.state()))
            .orElse(List.of()));
  }
}
