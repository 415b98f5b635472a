package tern.checker.conform;

import java.util.List;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.tla.tlc.Behaviour;

/// The reason why a comparison failed: the first difference between the spec and the kernel, in
/// breadth-first order, or an error in the spec itself.
public sealed interface Mismatch {

  /// The spec and the kernel have different initial states.
  ///
  /// @param spec the spec's initial states, beginning with those that the kernel lacks
  /// @param kernel an initial state of the kernel; if possible, one that the spec lacks
  /// @param differences the differences between the first state of `spec` (left) and `kernel`
  ///   (right); empty unless each side has an initial state that the other lacks
  record Beginning(List<Value> spec, Value kernel, List<Difference> differences)
      implements Mismatch {}

  /// The spec and the kernel allow different steps from `state`. `path` leads to that state.
  record Steps(List<ActionCall> path, Value state, List<ExtraStep> extra) implements Mismatch {}

  /// The spec and the kernel disagree on whether a predicate holds in `state`. `path` leads to that
  /// state.
  record Truth(List<ActionCall> path, Value state, String predicate, boolean spec, boolean kernel)
      implements Mismatch {}

  /// TLC cannot evaluate the spec in `state`, which `path` leads to; `problem` is its error
  /// message.
  record Unevaluated(List<ActionCall> path, Value state, String problem) implements Mismatch {}

  /// A behaviour of the spec violates a property that the spec's configuration names.
  ///
  /// @param properties the violated property; all temporal properties if TLC does not say which of
  ///   them is violated; empty for a deadlock
  record Violation(List<String> properties, Behaviour behaviour) implements Mismatch {}
}
