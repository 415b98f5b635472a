package tern.ceph.verify.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.EventCodec;
import tern.ceph.trace.describe.Actions;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.support.UserError;
import tern.tla.load.SpecEvaluator;
import tern.tla.log.LogMatch;
import tern.tla.log.LogReport;
import tern.tla.log.RejectedLine;
import tern.tla.referee.Disagreement;
import tern.tla.referee.RefereedSpec;
import tern.tla.referee.StateFacts;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;
import tern.tla.wire.Remark;

/// Checks that the spec allows a sequence of the kernel's steps.
public final class SpecValidator {
  /// The maximum number of steps in a trace that is checked against the spec.
  public static final int MAX_STEPS = 100_000;

  private static final int BATCH = 256;

  private final Model model;
  private final List<Validator.Taken> steps;

  /// The result of a check.
  ///
  /// @param mismatch the first step for which the spec has no transition with the same action and
  ///   the same next state
  public record Result(Optional<RejectedLine> mismatch, LogReport.Tlc tlc) {}

  public SpecValidator(Model model, List<Validator.Taken> steps) {
    this.model = model;
    this.steps = steps;
  }

  /// Checks a long sequence with Tern's evaluator. Unless that allows it, TLC checks it alone.
  ///
  /// @throws UserError if the two disagree
  public Result run(TlcSpec spec, TlcJar jar, int threads) {
    if (steps.size() > LogMatch.SHORT_LINES && jar.isBundledVersion()) {
      try (var evaluator = SpecEvaluator.of(spec, jar)) {
        int sample = byEvaluator(evaluator);
        if (sample > 0) {
          return result(Optional.empty(), evaluator.service(), jar, sample);
        }
      } catch (Disagreement e) {
        throw new UserError(e.doubt().text(), e);
      }
    }
    try (var service = SpecService.open(jar, spec, threads)) {
      return result(firstMismatch(service, service::expand), service, jar, /* sample= */ 0);
    }
  }

  private static Result result(
      Optional<RejectedLine> mismatch, SpecService service, TlcJar jar, int sample) {
    var warnings = service.remarks().texts(Remark.Kind.TLC_WARNING);
    return new Result(mismatch, new LogReport.Tlc(jar.version(), warnings, sample));
  }

  /// Returns the number of states on which TLC agrees, or 0 unless the evaluator allows every step.
  private int byEvaluator(SpecEvaluator spec) {
    var evaluator = RefereedSpec.of(spec, /* predicates= */ List.of(), RefereedSpec.SAMPLE);
    if (evaluator.isEmpty()) {
      return 0;
    }
    Function<Value, List<TraceStep>> allowed =
        state -> evaluator.get().facts(state).map(StateFacts::allSteps).orElse(List.of());
    var mismatch = firstMismatch(spec.service(), states -> states.stream().map(allowed).toList());
    return mismatch.isEmpty() ? evaluator.get().review() : 0;
  }

  /// Compares the steps with those that `expand` gives for each of some states.
  private Optional<RejectedLine> firstMismatch(
      SpecService spec, Function<List<Value>, List<List<TraceStep>>> expand) {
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
      var allowed = expand.apply(states.subList(0, batch.size()));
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
