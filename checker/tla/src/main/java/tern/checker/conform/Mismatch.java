package tern.checker.conform;

import java.util.List;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;
import tern.checker.value.Value;

/// The first difference between the spec and the kernel, in breadth-first order.
public sealed interface Mismatch {

  /// The spec and the kernel have different initial states.
  ///
  /// @param spec the spec's initial states
  /// @param kernel an initial state of the kernel; if possible, one that the spec lacks
  /// @param differences the differences between an initial state of the spec (left) and `kernel`
  ///   (right)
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
}
