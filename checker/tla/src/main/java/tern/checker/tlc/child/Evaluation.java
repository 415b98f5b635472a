package tern.checker.tlc.child;

import java.util.List;
import java.util.function.Function;
import tern.checker.tlc.wire.Fault;
import tlc2.tool.ITool;

/// Runs an evaluation of the spec, and converts a failure into a [FaultException] with the state's
/// index and the position in the spec.
final class Evaluation {
  private Evaluation() {}

  /// Runs `evaluation` and returns its result.
  ///
  /// @param number the index of the state in the request, or -1 if there is no such state
  static <T> T guarded(ITool tool, int number, Function<ITool, T> evaluation) {
    try {
      return evaluation.apply(tool);
    } catch (FaultException failure) {
      throw new FaultException(failure.fault(), number, failure);
    } catch (RuntimeException | StackOverflowError failure) {
      List<Fault.Spot> stack = Faults.stackOf(tool, evaluation);
      throw new FaultException(Faults.evaluating(failure, stack), number, failure);
    }
  }
}
