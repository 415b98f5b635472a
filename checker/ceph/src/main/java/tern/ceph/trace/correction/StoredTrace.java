package tern.ceph.trace.correction;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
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

  private final Trace trace;
  private final Model model;
  private final Corrections corrections;
  private final Vector<String> newFields;

  /// Determines the revision that a trace was written for. TLC's output has no header, so the
  /// revision is also raised to that of any correction whose fields or actions the trace has.
  public StoredTrace(Trace trace, Model model) {
    this.trace = trace;
    this.model = model;
    this.corrections =
        new Corrections(model, trace.head().revision()).givenUseOf(names -> uses(trace, names));
    this.newFields = corrections.additions();
  }

  private static boolean uses(Trace trace, Vector<String> names) {
    return !names.isEmpty()
        && trace.steps().stream()
            .anyMatch(it ->
                (it.call() != null && names.contains(it.call().action()))
                    || (it.state() != null
                        && !withoutFields(names, it.state()).equals(it.state())));
  }

  /// Replays the trace on the kernel. If corrections may be the reason for a failure, the result
  /// names them.
  public TraceReplay.Outcome replay() {
    var outcome = TraceReplay.run(trace, new OlderKernel());
    if (!(outcome instanceof TraceReplay.Divergence failed) || failed.step() == 0) {
      return outcome;
    }
    return corrections
        .explain(describe(failed))
        .map(it -> divergence(failed.behaviour(), failed.line(), failed.step(), it))
        .orElse(failed);
  }

  private String describe(TraceReplay.Divergence failed) {
    if (failed.behaviour().moves().size() == failed.step()) { // every step was taken
      return "the loop does not close";
    }
    // A trace with states begins with the initial state, so its first step has the index 1.
    var call = trace.steps().get(failed.step() - (trace.hasStates() ? 0 : 1)).call();
    return (call == null ? "the step" : call) + " is not allowed";
  }

  /// Explains why `behaviour`, the replay of the whole trace, lacks the violation that the trace's
  /// header names. The result is empty unless a correction may be the reason.
  public Optional<TraceReplay.Outcome> withoutViolation(ValuePath behaviour) {
    var violated = String.valueOf(trace.head().violates());
    return corrections
        .explain("the trace does not end in " + violated, violated)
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

  /// Returns `current`, or else the first of the attempts with `former` sets of repairs that has
  /// the best [#fit]. A trace names its variant `sound` if all repairs were enabled, but earlier
  /// releases had fewer.
  public static <T> T bestFitting(T current, Iterator<T> former, ToIntFunction<T> fit) {
    var best = current;
    int bestFit = fit.applyAsInt(current);
    while (bestFit < Integer.MAX_VALUE && former.hasNext()) {
      var next = former.next();
      int nextFit = fit.applyAsInt(next);
      if (nextFit > bestFit) {
        best = next;
        bestFit = nextFit;
      }
    }
    return best;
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
