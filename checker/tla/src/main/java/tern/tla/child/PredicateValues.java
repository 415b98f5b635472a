package tern.tla.child;

import static tern.tla.wire.GraphRequest.TRUTHS_PER_BYTE;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.Evaluation;
import tern.tla.wire.GraphRequest;
import tern.tla.wire.ReplyKind;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.value.impl.BoolValue;

/// Evaluates the state predicates that the parent JVM requested, in each state that TLC expands. A
/// predicate that TLC already checks as an invariant is taken to be true, since TLC would otherwise
/// have stopped.
record PredicateValues(ITool tool, List<StatePredicate> predicates, Set<String> checked) {
  /// Looks up the requested predicates.
  static PredicateValues of(LoadedSpec spec, GraphRequest request) {
    return new PredicateValues(
        spec.tool(),
        request.predicates().stream()
            .map(name ->
                request.skipsUndefined() && !spec.hasStateFunction(name)
                    ? new StatePredicate(name, BoolValue.ValFalse)
                    : StatePredicate.named(spec, name))
            .toList(),
        new HashSet<>(Arrays.asList(spec.tool().getInvNames())));
  }

  /// Evaluates each predicate in `state`, and writes the results to `out` as bits. Each byte holds
  /// seven results, starting with its lowest bit.
  ///
  /// @throws FaultException if a predicate cannot be evaluated
  void write(TLCState state, ByteWriter out) {
    for (int first = 0; first < predicates.size(); first += TRUTHS_PER_BYTE) {
      int truths = 0;
      for (int i = first; i < Math.min(first + TRUTHS_PER_BYTE, predicates.size()); i++) {
        truths |= isTrue(predicates.get(i), state) ? 1 << (i - first) : 0;
      }
      out.writeByte(truths);
    }
  }

  private boolean isTrue(StatePredicate predicate, TLCState state) {
    return checked.contains(predicate.name())
        || Evaluation.guarded(tool, ReplyKind.NO_STATE, it -> predicate.holds(it, state));
  }
}
