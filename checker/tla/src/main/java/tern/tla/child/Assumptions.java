package tern.tla.child;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.Evaluation;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tern.tla.wire.Remark;
import tern.tla.wire.ReplyKind;
import tla2sany.semantic.ExprNode;
import tlc2.tool.ITool;

/// Evaluates the `ASSUME`s of a spec as TLC does.
final class Assumptions {
  private Assumptions() {}

  /// Throws a [FaultException] if an assumption is false. Returns a remark for each that uses
  /// `TLCGet` or `TLCSet`, and cannot be evaluated without a running model checker.
  ///
  /// The caller must be an [EvaluationThread], whose registers an assumption may set.
  static List<Remark> require(ITool tool) {
    var remarks = new ArrayList<Remark>();
    for (ExprNode assumption : ofTlc(tool)) {
      var spot = TlcErrors.spot(assumption.getLocation());
      boolean isTrue = true;
      try {
        isTrue = Evaluation.guarded(tool, ReplyKind.NO_STATE, it -> it.isValid(assumption));
      } catch (FaultException failure) {
        if (!usesRegisters(tool, assumption)) {
          throw failure;
        }
        var text = spot + ": this ASSUME cannot be evaluated outside TLC's own search: remove it";
        remarks.add(new Remark(Remark.Kind.ASSUMPTION, /* subject= */ "", text));
      }
      if (!isTrue) {
        throw new FaultException(
            new Fault(Fault.Kind.ASSUMPTION, "this assumption is false", List.of(spot)));
      }
    }
    return remarks;
  }

  /// Returns the positions of the assumptions of instantiated modules, which TLC does not evaluate.
  static List<Fault.Spot> ofInstances(ITool tool) {
    var evaluated = ofTlc(tool);
    return Stream.of(LoadedSpec.processor(tool).getModuleTbl().getModuleNodes())
        .filter(it -> !it.isStandard())
        .flatMap(it -> Stream.of(it.getAssumptions()))
        .filter(it -> !it.getIsAxiom() && !evaluated.contains(it.getAssume()))
        .map(it -> TlcErrors.spot(it.getAssume().getLocation()))
        .distinct()
        .toList();
  }

  /// SANY lists an assumption once for each path of `EXTENDS` that leads to its module.
  static List<ExprNode> ofTlc(ITool tool) {
    ExprNode[] all = tool.getAssumptions();
    return IntStream.range(0, all.length)
        .filter(i -> !tool.getAssumptionIsAxiom()[i])
        .mapToObj(i -> all[i])
        .distinct()
        .toList();
  }

  private static boolean usesRegisters(ITool tool, ExprNode assumption) {
    return new SpecTree(tool, List.of(assumption))
        .calls().stream()
            .anyMatch(it -> it.getOperator().getName().toString().matches("(.*!)?TLC[GS]et"));
  }
}
