package tern.checker.conform;

import java.util.List;
import tern.tla.wire.Fault;

/// The reason why a [Refines] has ended early, with the Java steps that lead there.
sealed interface RefinementFailure {
  /// Returns the names of these steps for the fuzzer.
  List<String> steps();

  /// A search of the whole path has found no explanation. It is complete, or has given up.
  record Unexplained(List<String> steps, Witnesses.Visit end, Witnesses.Searched searched)
      implements RefinementFailure {}

  /// The steps are explained by a behaviour that violates a property of the spec.
  record Violates(List<String> steps, Witnesses.Violation violation) implements RefinementFailure {}

  /// TLC cannot evaluate the spec in a state that might explain the last step.
  record Unevaluated(List<String> steps, Fault fault) implements RefinementFailure {}
}
