package tern.tla.child.tree;

import java.util.List;
import java.util.function.Function;
import tern.tla.wire.Fault;
import tlc2.tool.ITool;

/// Evaluates part of a spec, and converts any failure into a [FaultException]. The exception says
/// where in the spec the evaluation failed, and for which of the states that the parent JVM sent.
public final class Evaluation {
  private Evaluation() {}

  /// Runs `evaluation` and returns its result, or throws a `FaultException` if it fails.
  ///
  /// @param stateIndex the index of the evaluated state among those that the parent JVM sent, or
  ///   [tern.tla.wire.ReplyKind#NO_STATE]
  public static <T> T guarded(ITool tool, int stateIndex, Function<ITool, T> evaluation) {
    return guarded(tool, stateIndex, "the spec", evaluation);
  }

  /// Like [#guarded(ITool, int, Function)], but names `subject` if TLC itself fails.
  public static <T> T guarded(
      ITool tool, int stateIndex, Object subject, Function<ITool, T> evaluation) {
    try {
      return evaluation.apply(tool);
    } catch (FaultException failure) {
      throw new FaultException(failure.fault(), stateIndex, failure);
    } catch (RuntimeException | StackOverflowError failure) {
      List<Fault.Spot> stack = TlcErrors.stackOf(tool, evaluation);
      throw new FaultException(TlcErrors.evaluating(failure, subject, stack), stateIndex, failure);
    }
  }
}
