package tern.checker.ceph.correction;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.kernel.Assertion;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.Fields;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// A user's trace, which may predate corrections of the model. The fields that those corrections
/// have added to the state are not compared; everything else is.
public final class StoredTrace {
  /// The lowest result of [#fit].
  public static final int NO_FIT = 0;

  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  private final Trace trace;
  private final Model model;
  private final int revision;
  private final Vector<String> newFields;

  /// Determines the revision that a trace was written for. TLC's output has no header, so the
  /// revision is also raised to that of any correction whose fields or actions the trace has.
  public StoredTrace(Trace trace, Model model) {
    this.trace = trace;
    this.model = model;
    this.revision =
        Correction.after(trace.head().revision())
            .filter(it -> uses(trace, it.additions()))
            .map(Correction::revision)
            .max()
            .getOrElse(trace.head().revision());
    this.newFields = Correction.after(revision).flatMap(Correction::additions);
  }

  private static boolean uses(Trace trace, Vector<String> names) {
    return !names.isEmpty()
        && trace.steps().stream()
            .anyMatch(it ->
                (it.call() != null && names.contains(it.call().action()))
                    || (it.state() != null
                        && !withoutFields(names, it.state()).equals(it.state())));
  }

  /// Replays the trace on the kernel. If a correction is the reason for a failure, the result names
  /// it.
  public TraceReplay.Outcome replay() {
    var outcome = TraceReplay.run(trace, new OlderKernel());
    if (!(outcome instanceof TraceReplay.Divergence failed) || failed.step() == 0) {
      return outcome;
    }
    var behaviour = failed.behaviour();
    boolean tookEveryStep = behaviour.moves().size() == failed.step();
    if (tookEveryStep) { // only the return to the start of the trace's loop has failed
      return attributed(
          failed, correctionsAlong(behaviour).explainEnding("the loop does not close"));
    }
    // A trace with states begins with the initial state, so its first step has the index 1.
    var step = trace.steps().get(failed.step() - (trace.hasStates() ? 0 : 1));
    var state = CLUSTERS.decode(behaviour.last());
    return attributed(
        failed,
        correctionsAlong(behaviour)
            .explainRejection(state, step.call(), it -> differences(step.state(), it)));
  }

  /// Explains why `behaviour`, the replay of the whole trace, lacks the violation that the trace's
  /// header names. The result is empty unless a correction has changed one of the steps, or has
  /// added a step after the last.
  public Optional<TraceReplay.Outcome> withoutViolation(ValuePath behaviour) {
    var violated = trace.head().violates();
    var failure = "the trace does not end in " + violated;
    var corrections = correctionsAlong(behaviour);
    boolean aborts = Vector.of(Assertion.values()).exists(it -> it.toString().equals(violated));
    // An added step can remove a violation that needs a final state, but not a failed assertion.
    return corrections
        .explainAddedStep(CLUSTERS.decode(behaviour.last()), failure)
        .filter(_ -> !aborts)
        .or(() -> corrections.explainEnding(failure))
        .map(it ->
            divergence(
                new ValuePath(behaviour.initial(), behaviour.moves()),
                trace.steps().getLast().line(),
                behaviour.moves().size(),
                it));
  }

  /// Rates how well a model fits a trace: best if it allows every step, and otherwise by the step
  /// at which a correction stops the trace. Any other failure rates [#NO_FIT].
  public static int fit(TraceReplay.Outcome outcome) {
    return switch (outcome) {
      case TraceReplay.Agreement _ -> Integer.MAX_VALUE;
      case TraceReplay.Divergence failed -> failed.correction() == null ? NO_FIT : failed.step();
    };
  }

  /// Returns the fields that the trace lacks, although the kernel sets them in `behaviour`.
  public List<String> missingFields(ValuePath behaviour) {
    return newFields
        .filter(name ->
            trace.hasStates()
                && behaviour.moves().stream()
                    .anyMatch(it -> !withoutFields(Vector.of(name), it.next()).equals(it.next())))
        .toJavaList();
  }

  /// Returns the corrections after the given steps. If the trace has states, they prove that no
  /// correction has changed one of these steps.
  private Corrections correctionsAlong(ValuePath behaviour) {
    var corrections = new Corrections(model, revision);
    return trace.hasStates() ? corrections : corrections.follow(behaviour);
  }

  private List<Difference> differences(@Nullable Value recorded, Cluster state) {
    return recorded == null
        ? List.of()
        : Diff.between(recorded, withoutFields(newFields, CLUSTERS.encode(state)));
  }

  private static TraceReplay.Divergence attributed(
      TraceReplay.Divergence failed, Optional<Attribution> cause) {
    return cause
        .map(it -> divergence(failed.behaviour(), failed.line(), failed.step(), it))
        .orElse(failed);
  }

  private static TraceReplay.Divergence divergence(
      ValuePath behaviour, int line, int step, Attribution cause) {
    return new TraceReplay.Divergence(
        behaviour, line, step, cause.toString(), List.of(), cause.correction());
  }

  /// Removes the named fields from every record in a value.
  private static Value withoutFields(Vector<String> fields, Value value) {
    if (fields.isEmpty()) {
      return value;
    }
    return switch (value) {
      case SetOf set ->
          Value.set(set.elements().stream().map(it -> withoutFields(fields, it)).toList());
      case Tuple tuple ->
          Value.tuple(tuple.elements().stream().map(it -> withoutFields(fields, it)).toList());
      case Fn function -> {
        var kept = new HashMap<>(Fields.mappings(function));
        fields.forEach(name -> kept.remove(Value.of(name)));
        kept.replaceAll((_, it) -> withoutFields(fields, it));
        yield Value.function(kept);
      }
      default -> value;
    };
  }

  /// The kernel, with its states recorded as in the trace.
  private final class OlderKernel extends KernelMachine {
    OlderKernel() {
      super(model);
    }

    @Override
    public Value recorded(Value state) {
      return withoutFields(newFields, state);
    }
  }
}
