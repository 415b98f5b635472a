package tern.checker.conform;

import java.util.List;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;
import tern.checker.value.Value;

/// The first difference between the spec and the kernel, in breadth-first order.
public sealed interface Mismatch {

  /// The two sides have different initial states.
  ///
  /// @param spec the spec's initial states
  /// @param kernel an initial state of the kernel; one that the spec lacks, if there is any
  /// @param differences the differences between an initial state of the spec (left) and `kernel`
  ///   (right)
  record Beginning(List<Value> spec, Value kernel, List<Difference> differences)
      implements Mismatch {}

  /// The two sides allow different steps from `state`, which `path` leads to.
  record Steps(List<ActionCall> path, Value state, List<ExtraStep> extra) implements Mismatch {}

  /// A predicate is true on one side and false on the other in `state`, which `path` leads to.
  record Truth(List<ActionCall> path, Value state, String predicate, boolean spec, boolean kernel)
      implements Mismatch {}

  /// TLC cannot evaluate the spec in `state`, which `path` leads to; `problem` is its error
  /// message.
  record Unevaluated(List<ActionCall> path, Value state, String problem) implements Mismatch {}
}
