package tern.ceph.explain;

import java.util.List;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.shrink.Reducer;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.ValuePath;

/// A counterexample that has been shortened to the steps that are needed to reproduce its
/// violation.
///
/// @param behaviour the remaining steps
/// @param sentence a summary of the dropped steps, for the user
public record Reduction(ValuePath behaviour, String sentence) {
  private static final String NOT_REDUCED =
      "Not reduced: only a trace that violates a safety property can be reduced, and this one does not.";

  /// Shortens a trace of `model` to the steps that its safety violation needs, and drops any loop
  /// after the violation. A trace that has a loop but no safety violation is returned unchanged.
  ///
  /// @param own a user's invariants
  /// @throws tern.tla.trace.TraceFormatException if the trace has neither a violation nor a loop
  public static Reduction of(Model model, List<Property> own, ValuePath behaviour) {
    return Reducer.reduce(model, own, KernelMachine.path(behaviour))
        .map(reduced -> summarise(model, behaviour, reduced))
        .orElseGet(() -> {
          if (behaviour.repeated().isEmpty()) {
            throw new TraceFormatException(
                "cannot reduce the trace: it violates no property and no assertion");
          }
          return new Reduction(behaviour, NOT_REDUCED);
        });
  }

  private static Reduction summarise(Model model, ValuePath behaviour, Reducer.Reduced reduced) {
    int before = behaviour.moves().size();
    int after = reduced.path().length();
    String sentence =
        before == after
            ? "Nothing to reduce: the violation needs each of the %s steps.".formatted(before)
            : "Reduced from %s steps to %s: %s could not have influenced the violation, and %s more are not needed. "
                    .formatted(before, after, reduced.outside(), reduced.unneeded())
                + "The remaining steps were replayed on the kernel.";
    ValuePath left = new KernelMachine(model).behaviour(reduced.path());
    return behaviour.repeated().isEmpty()
        ? new Reduction(left, sentence)
        : new Reduction(left, sentence + " The loop at the end of the trace is omitted.");
  }
}
